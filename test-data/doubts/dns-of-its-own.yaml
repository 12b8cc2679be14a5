# Another resolver does not know the names of pods.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: with this dnsPolicy, the pods do not ask the DNS of the cluster for the names of members
bundle: ensembles/kafka-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          dnsPolicy: None
          dnsConfig: { nameservers: [192.0.2.1] }
          containers:
