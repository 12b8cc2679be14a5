# The switch for a recovery is left on.
system: etcd
bundle: ensembles/etcd-sound.yaml
setting: etcd/fault/recovery-left-on
changes:
- from: "- --name=$(POD_NAME)"
  to: "- --name=$(POD_NAME)\n        - --force-new-cluster"
