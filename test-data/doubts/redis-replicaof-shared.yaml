# Replicaof redis-0 is put in the shared file; redis-0 follows itself and there is no master.
# verdict: redis all unknown
# says: replicaof also applies to the pod that it names, so no member may be the primary
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        replicaof redis-0.redis 6379
