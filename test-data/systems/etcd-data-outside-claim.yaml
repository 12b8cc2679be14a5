# The data directory is beside the volume.
system: etcd
bundle: ensembles/etcd-sound.yaml
setting: etcd/kept/data
changes:
- from: "--data-dir=/var/lib/etcd/data"
  to: "--data-dir=/var/lib/data"
