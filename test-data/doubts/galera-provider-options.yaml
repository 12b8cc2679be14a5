# A member does not wait for a majority.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --wsrep-provider-options
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--wsrep-provider-options=pc.bootstrap=true --binlog-format=ROW"
