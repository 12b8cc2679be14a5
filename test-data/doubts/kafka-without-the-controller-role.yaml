# No node is a controller.
# verdict: kafka nodeFails unknown
# says: the server refuses the listener of the other role
bundle: ensembles/kafka-sound.yaml
changes:
- from: "\"broker,controller\""
  to: "broker"
