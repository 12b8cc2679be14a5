# The resolver of the node does not know the names of pods.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: with this dnsPolicy, the pods do not ask the DNS of the cluster for the names of members
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          dnsPolicy: Default
          containers:
