# No server listens on this port.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: sentinel has port 6380, on which no member seems to listen
bundle: ensembles/redis-sound.yaml
changes:
- from: "redis-0.redis 6379 2"
  to: "redis-0.redis 6380 2"
