# The default character set is utf8mb4.
# verdict: galera podReplaced unknown
# says: its default character set
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--binlog-format=ROW --collation-server=latin1_bin"
