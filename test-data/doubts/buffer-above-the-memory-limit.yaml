# The kubelet kills a server whose buffer fills.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: --innodb-buffer-pool-size leaves no room in the memory limit
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--innodb-buffer-pool-size=4G --binlog-format=ROW"
