# Eviction does not depend on a disruption.
# verdict: redis nodeFails survives
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        maxmemory-policy noeviction
