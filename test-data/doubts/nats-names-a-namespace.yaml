# The manifests have no namespace, so the one in the routes may be right.
# verdict: nats nodeFails,drain survives
# says: you install it in the namespace messaging
bundle: ensembles/nats-sound.yaml
changes:
- from: "[nats://nats-0.nats:6222, nats://nats-1.nats:6222, nats://nats-2.nats:6222]"
  to: "[nats://nats-0.nats.messaging.svc:6222, nats://nats-1.nats.messaging.svc:6222, nats://nats-2.nats.messaging.svc:6222]"
