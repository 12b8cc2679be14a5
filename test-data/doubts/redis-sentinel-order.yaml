# A per-master option stands before the monitor line: Sentinel exits.
# verdict: redis nodeFails unknown
# says: sentinel has a setting for a name before the line that declares it
bundle: ensembles/redis-sound.yaml
changes:
- from: "    port 26379\n"
  to: |2
        port 26379
        sentinel parallel-syncs main 1
