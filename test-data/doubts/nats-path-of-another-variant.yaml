# Only the image without Alpine has the server in its root.
# verdict: nats nodeFails,drain,update unknown
# says: the command can fail: this variant of the image has no such program
bundle: ensembles/nats-sound.yaml
changes:
- from: "        args: ["
  to: "        command: [/nats-server]\n        args: ["
