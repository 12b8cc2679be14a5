# Each Sentinel watches its own server.
# verdict: redis nodeFails unknown
# says: sentinel monitor is written this way
bundle: ensembles/redis-sound.yaml
changes:
- from: "monitor main redis-0.redis"
  to: "monitor main 127.0.0.1"
