# The sound bundle, without a change.
system: zookeeper
bundle: ensembles/zookeeper-sound.yaml
