# 2.1 refuses the block jetstream.
# verdict: nats nodeFails,drain,update unknown
# says: this image may lack JetStream, a setting or the health check: it is older than 2.9
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats:2.12-alpine"
  to: "nats:2.1.9-alpine"
