# No pod is scheduled until something removes the gate.
# verdict: etcd podReplaced,drain,update unknown
# says: a new pod is scheduled only after a controller has opened its schedulingGates
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          schedulingGates: [{ name: example.com/approval }]
          containers:
