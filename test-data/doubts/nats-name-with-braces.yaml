# The server does not know this form of a variable.
# verdict: nats nodeFails,drain,update unknown
# says: the name may stay as it is: the server expands only a whole value of the form $NAME
bundle: ensembles/nats-sound.yaml
changes:
- from: "server_name: $POD_NAME"
  to: "server_name: ${POD_NAME}"
