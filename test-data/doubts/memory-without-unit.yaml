# The server counts bytes, and refuses every write.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: maxmemory has no unit
bundle: ensembles/redis-sound.yaml
changes:
- from: "min-replicas-to-write 1"
  to: "min-replicas-to-write 1\n    maxmemory 1536"
