# The brokers are told to use the listener of the controllers.
# verdict: kafka nodeFails unknown
# says: brokers and controllers may share a listener, which the server refuses
bundle: ensembles/kafka-sound.yaml
changes:
- from: "NAME, value: CLIENT"
  to: "NAME, value: CONTROLLER"
