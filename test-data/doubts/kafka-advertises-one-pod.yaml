# All brokers advertise the first pod.
# verdict: kafka nodeFails,podReplaced,drain,update fails
# says: container "kafka" has the same KAFKA_ADVERTISED_LISTENERS in each member: CLIENT://kafka-0.kafka:9092
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT://$(POD_NAME).kafka"
  to: "CLIENT://kafka-0.kafka"
