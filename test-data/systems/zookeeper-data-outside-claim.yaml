# The snapshots and the epoch are beside the volume, and only the transaction log is on it.
system: zookeeper
bundle: ensembles/zookeeper-sound.yaml
setting: zookeeper/kept/data
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_DATA_DIR, value: \"/snapshots\" }\n"
