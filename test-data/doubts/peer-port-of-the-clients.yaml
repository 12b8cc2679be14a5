# The voters have the port of the clients.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_CONTROLLER_QUORUM_VOTERS has port 9092, which is for clients
bundle: ensembles/kafka-sound.yaml
changes:
- from: "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093"
  to: "0@kafka-0.kafka:9092,1@kafka-1.kafka:9092,2@kafka-2.kafka:9092"
