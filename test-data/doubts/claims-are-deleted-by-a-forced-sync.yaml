# Flux deletes the StatefulSet, and its claims with it.
# verdict: etcd update unknown
# says: the StatefulSet etcd is deleted by Flux if an immutable field changes, and all members stop at once
bundle: ensembles/etcd-sound.yaml
changes:
- from: "  replicas: 3\n"
  to: |2
      replicas: 3
      persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
- from: "kind: StatefulSet\nmetadata:\n"
  to: |2
    kind: StatefulSet
    metadata:
      annotations: { kustomize.toolkit.fluxcd.io/force: enabled }
