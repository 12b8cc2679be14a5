# The brokers name a listener that does not exist.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_INTER_BROKER_LISTENER_NAME has the listener INTERNAL, which the other settings for listeners lack
bundle: ensembles/kafka-sound.yaml
changes:
- from: "LISTENER_NAME, value: CLIENT"
  to: "LISTENER_NAME, value: INTERNAL"
