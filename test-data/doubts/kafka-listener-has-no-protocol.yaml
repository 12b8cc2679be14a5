# The map of protocols lacks a listener.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_INTER_BROKER_LISTENER_NAME has the listener CLIENT, which the other settings for listeners lack
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT:PLAINTEXT,CONTROLLER"
  to: "PLAINTEXT:PLAINTEXT,CONTROLLER"
