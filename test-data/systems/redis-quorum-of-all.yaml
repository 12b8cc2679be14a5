# A failover needs all three Sentinels.
system: redis
bundle: ensembles/redis-sound.yaml
setting: redis-sentinel/copies/a failover
changes:
- from: "6379 2\n"
  to: "6379 3\n"
