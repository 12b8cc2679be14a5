# An evicted pod can return to the node that is being drained.
# verdict: etcd drain unknown
# says: the pods tolerate a cordon
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          tolerations: [{ operator: Exists }]
          containers:
