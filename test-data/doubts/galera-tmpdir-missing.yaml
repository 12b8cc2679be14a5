# Tmpdir is moved onto the claim, into a folder that nobody makes: InnoDB cannot create its temporary files and aborts.
# verdict: galera all unknown
# says: --tmpdir names a folder that a new volume lacks
bundle: ensembles/galera-sound.yaml
changes:
- from: "      --binlog-format=ROW --innodb-autoinc-lock-mode=2\n"
  to: "      --tmpdir=/var/lib/mysql/tmp --binlog-format=ROW --innodb-autoinc-lock-mode=2\n"
