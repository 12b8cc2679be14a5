# No disruption deletes the StatefulSet.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "  replicas: 3\n"
  to: |2
      replicas: 3
      persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
