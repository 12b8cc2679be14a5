# The headless Service leads to all pods.
# verdict: nats nodeFails,podReplaced,drain,update survives
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats://nats-0.nats:6222, nats://nats-1.nats:6222, nats://nats-2.nats:6222"
  to: "nats://nats:6222"
