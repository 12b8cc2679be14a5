# No member takes writes.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --read-only
bundle: ensembles/galera-sound.yaml
changes:
- from: "--binlog-format=ROW"
  to: "--read-only --binlog-format=ROW"
