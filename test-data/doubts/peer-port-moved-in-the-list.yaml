# The voters have a port on which no controller listens.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_CONTROLLER_QUORUM_VOTERS has port 9094, on which no member seems to listen
bundle: ensembles/kafka-sound.yaml
changes:
- from: "kafka-1.kafka:9093,2@kafka-2.kafka:9093"
  to: "kafka-1.kafka:9094,2@kafka-2.kafka:9094"
