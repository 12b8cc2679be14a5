# A WAL volume is added with no size, in the belief that it is inherited: the webhook refuses the Cluster.
# verdict: pg all unknown
# says: spec.walStorage has no size, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "    size: 20Gi\n"
  to: |2
        size: 20Gi
      walStorage:
        resizeInUseVolumes: true
