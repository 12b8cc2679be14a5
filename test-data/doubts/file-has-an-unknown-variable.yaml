# The container has no such variable.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: server_name refers to SERVER_NAME, which the container does not have
bundle: ensembles/nats-sound.yaml
changes:
- from: "server_name: $POD_NAME"
  to: "server_name: $SERVER_NAME"
