# The limit has half of this memory.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: maxmemory leaves no room in the memory limit
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        maxmemory 4gb
