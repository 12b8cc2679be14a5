# The script drops the answer of Sentinel.
# verdict: redis podReplaced unknown
# says: second master
bundle: ensembles/redis-sound.yaml
changes:
- from: "${master:-redis-0.redis}"
  to: "redis-0.redis"
