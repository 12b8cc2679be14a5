# A command with arguments computes the address of the master. The quorum is still the last word.
# verdict: redis nodeFails survives
bundle: ensembles/redis-sound.yaml
changes:
- from: "sentinel monitor main redis-0.redis 6379 2"
  to: "sentinel monitor main $(cat /data/master) 6379 2"
