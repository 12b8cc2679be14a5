# Galera does not replicate MyISAM.
# verdict: galera nodeFails unknown
# says: Quorate does not know this value of --default-storage-engine
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--default-storage-engine=MyISAM --binlog-format=ROW"
