# The first pod has no donor.
# verdict: galera podReplaced,drain,update unknown
# says: Quorate does not know the setting --wsrep-sst-donor
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--wsrep-sst-donor=galera-0 --binlog-format=ROW"
