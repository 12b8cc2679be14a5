# The taint evicts all members at the same time, whatever the budget says.
# verdict: etcd drain unknown
# says: after tolerationSeconds, the taint removes the pods without asking the PDB
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          tolerations: [{ key: dedicated, operator: Exists, effect: NoExecute, tolerationSeconds: 600 }]
          containers:
