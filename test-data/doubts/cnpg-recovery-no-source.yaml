# Bootstrap recovery names a source not in externalClusters.
# verdict: pg all unknown
# says: spec.bootstrap names a source that spec.externalClusters lacks, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "spec:\n"
  to: |
    spec:
      bootstrap: { recovery: { source: old } }
