# The members are in node pools that the input lacks.
# verdict: events all unknown
# says: no KafkaNodePool of this Kafka is in the input
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: events}
spec:
  kafka: {version: 4.1.0}
