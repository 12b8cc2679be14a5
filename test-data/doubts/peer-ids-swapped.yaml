# The voters count from 1, and the identities from 0.
# verdict: kafka nodeFails,podReplaced,drain,update fails
# says: kafka-0 has 0 as its KAFKA_NODE_ID, but KAFKA_CONTROLLER_QUORUM_VOTERS lists it as 1
bundle: ensembles/kafka-sound.yaml
changes:
- from: "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@"
  to: "1@kafka-0.kafka:9093,2@kafka-1.kafka:9093,3@"
