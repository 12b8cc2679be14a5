# A toleration for dedicated nodes changes nothing.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          tolerations: [{ key: dedicated, value: etcd, effect: NoSchedule }]
          containers:
