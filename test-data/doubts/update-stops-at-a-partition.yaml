# A partition only holds pods back.
# verdict: etcd update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "  replicas: 3\n"
  to: |2
      replicas: 3
      updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 2 } }
