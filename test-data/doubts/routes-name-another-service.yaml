# No Service has this name.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: cluster.routes names nats-cluster, which is not in the input
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats://nats-0.nats:6222, nats://nats-1.nats:6222, nats://nats-2.nats:6222"
  to: "nats://nats-cluster:6222"
