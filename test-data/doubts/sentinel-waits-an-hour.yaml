# The failover begins after an hour.
# verdict: redis nodeFails unknown
# says: Quorate does not know this value of sentinel
bundle: ensembles/redis-sound.yaml
changes:
- from: "main 5000"
  to: "main 3600000"
