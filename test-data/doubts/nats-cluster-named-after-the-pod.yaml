# Each server has a cluster of its own.
# verdict: nats nodeFails,drain,update unknown
# says: the name of the cluster may differ between the servers
bundle: ensembles/nats-sound.yaml
changes:
- from: "      name: nats\n      port"
  to: "      name: $POD_NAME\n      port"
