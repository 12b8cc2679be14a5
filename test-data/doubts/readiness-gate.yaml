# No pod is ready until something sets the condition.
# verdict: etcd drain,update unknown
# says: a new pod is ready only after a controller has opened its readinessGates
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          readinessGates: [{ conditionType: example.com/registered }]
          containers:
