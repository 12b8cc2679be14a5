# Snapshots lack the latest writes.
# verdict: redis fullRestart unknown
# says: appendonly is no
bundle: ensembles/redis-sound.yaml
changes:
- from: "appendonly yes"
  to: "appendonly no"
