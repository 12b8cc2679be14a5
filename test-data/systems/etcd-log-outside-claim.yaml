# The write-ahead log is beside the volume.
system: etcd
bundle: ensembles/etcd-sound.yaml
setting: etcd/kept/write-ahead log
changes:
- from: "- --name=$(POD_NAME)"
  to: "- --name=$(POD_NAME)\n        - --wal-dir=/var/lib/wal"
