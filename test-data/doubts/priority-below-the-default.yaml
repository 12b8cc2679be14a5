# Any pod can preempt the members.
# verdict: etcd drain unknown
# says: the PriorityClass spare is below the default
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          priorityClassName: spare
          containers:
adds: |
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: spare }
  value: -10
