# The server refuses the pair.
# verdict: galera podReplaced unknown
# says: refuses the character set
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--binlog-format=ROW --character-set-server=latin1 --collation-server=utf8mb4_bin"
