# JetStream does not start in such a cluster.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: routes is set
bundle: ensembles/nats-sound.yaml
changes:
- from: "      name: nats\n      port"
  to: "      port"
