# The sound bundle, without a change.
system: etcd
bundle: ensembles/etcd-sound.yaml
