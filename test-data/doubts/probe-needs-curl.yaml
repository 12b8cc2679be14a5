# The image has no curl.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe of container "nats" runs a program that the image may not have
bundle: ensembles/nats-sound.yaml
changes:
- from: "httpGet: { path: \"/healthz?js-enabled-only=true\", port: monitor }"
  to: "exec: { command: [curl, -f, \"http://localhost:8222/healthz?js-enabled-only=true\"] }"
