# This policy keeps the resolver of the cluster.
# verdict: nats nodeFails,podReplaced,drain,update survives
bundle: ensembles/nats-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          hostNetwork: true
          dnsPolicy: ClusterFirstWithHostNet
          containers:
