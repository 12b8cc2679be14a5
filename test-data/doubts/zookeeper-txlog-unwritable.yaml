# The transaction log is moved to /var/lib/zookeeper/log, where nothing is mounted and user 1000 cannot make a folder.
# verdict: zookeeper all fails|unknown
# says: ZOO_DATA_LOG_DIR names a folder in no volume, which the user may be unable to create
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        - { name: ZOO_DATA_LOG_DIR, value: /data }\n"
  to: "        - { name: ZOO_DATA_LOG_DIR, value: /var/lib/zookeeper/log }\n"
