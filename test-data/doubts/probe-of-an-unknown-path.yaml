# The server answers 404.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe of container "nats" requests a path that Quorate does not know
bundle: ensembles/nats-sound.yaml
changes:
- from: "\"/healthz?js-enabled-only=true\""
  to: "/health"
