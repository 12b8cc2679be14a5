# The image keeps the transaction log in /datalog, which is not on the volume.
system: zookeeper
bundle: ensembles/zookeeper-sound.yaml
setting: zookeeper/kept/transaction log
changes:
- from: "        - { name: ZOO_DATA_LOG_DIR, value: /data }\n"
  to: ""
