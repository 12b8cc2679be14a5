# Only the listener of the controllers is advertised.
# verdict: kafka nodeFails unknown
# says: the broker advertises no listener of its own, and does not start
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT://$(POD_NAME).kafka:9092"
  to: "CONTROLLER://$(POD_NAME).kafka:9093"
