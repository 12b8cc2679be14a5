# The port for clients speaks no HTTP.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe uses port 4222, which nats.conf does not have
bundle: ensembles/nats-sound.yaml
changes:
- from: "js-enabled-only=true\", port: monitor"
  to: "js-enabled-only=true\", port: client"
