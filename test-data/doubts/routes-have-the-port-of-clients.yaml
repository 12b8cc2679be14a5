# The servers connect as clients.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: cluster.routes has port 4222, which does not seem to be for members
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats-0.nats:6222, nats://nats-1.nats:6222, nats://nats-2.nats:6222"
  to: "nats-0.nats:4222, nats://nats-1.nats:4222, nats://nats-2.nats:4222"
