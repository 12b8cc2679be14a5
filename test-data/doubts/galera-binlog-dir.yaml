# The binary log is put in a directory that does not exist; the server aborts.
# verdict: galera all unknown
# says: --log-bin names a file in a folder that a new volume lacks
bundle: ensembles/galera-sound.yaml
changes:
- from: "      --binlog-format=ROW --innodb-autoinc-lock-mode=2\n"
  to: "      --binlog-format=ROW --innodb-autoinc-lock-mode=2 --log-bin=/var/lib/mysql/binlogs/bin\n"
