# The brokers look for the default listener PLAINTEXT, which does not exist.
# verdict: kafka nodeFails unknown
# says: the server also needs the name of the listener for brokers
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: KAFKA_INTER_BROKER_LISTENER_NAME, value: CLIENT }\n"
  to: ""
