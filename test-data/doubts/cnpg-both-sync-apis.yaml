# minSyncReplicas together with synchronous is refused.
# verdict: pg all unknown
# says: spec.maxSyncReplicas is set together with spec.postgresql.synchronous, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "spec:\n"
  to: |
    spec:
      minSyncReplicas: 1
      maxSyncReplicas: 1
