# A member of a cluster refuses replicaof.
# verdict: redis fullRestart unknown
# says: refuses replicaof
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    cluster-enabled yes\n"
