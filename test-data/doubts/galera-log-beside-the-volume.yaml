# The redo log is deleted with the pod.
# verdict: galera podReplaced,drain,update unknown
# says: --innodb-log-group-home-dir names a folder that is deleted with the pod
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--innodb-log-group-home-dir=/tmp --binlog-format=ROW"
