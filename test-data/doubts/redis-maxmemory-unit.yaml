# Maxmemory 1Gi is not a Redis unit.
# verdict: redis all unknown
# says: Quorate does not know this value of maxmemory, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        maxmemory 1Gi
