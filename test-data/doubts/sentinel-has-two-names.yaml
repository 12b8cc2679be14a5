# Sentinel refuses settings for a master that it does not watch.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: sentinel declares mymaster, but the configuration also uses main
bundle: ensembles/redis-sound.yaml
changes:
- from: "main redis-0.redis 6379 2"
  to: "mymaster redis-0.redis 6379 2"
