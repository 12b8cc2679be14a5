# On the network of its node, a pod uses the resolver of the node.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: with this dnsPolicy, the pods do not ask the DNS of the cluster for the names of members
bundle: ensembles/nats-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          hostNetwork: true
          containers:
