# MariaDB does not know this variable.
# verdict: galera podReplaced unknown
# says: another vendor
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--binlog-format=ROW --pxc-strict-mode=ENFORCING"
