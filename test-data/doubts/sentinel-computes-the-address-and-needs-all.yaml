# A command computes the address of the master, and a failover needs all Sentinels.
# verdict: redis nodeFails unknown|fails
# says: needs 3 of 3
bundle: ensembles/redis-sound.yaml
changes:
- from: "sentinel monitor main redis-0.redis 6379 2"
  to: "sentinel monitor main $(cat /data/master) 6379 3"
