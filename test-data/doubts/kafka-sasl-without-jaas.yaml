# The server ignores a JAAS configuration without the names of the listener and the mechanism.
# verdict: kafka nodeFails unknown
# says: a listener has SASL, but the manifests show no JAAS configuration for it
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT:PLAINTEXT"
  to: "CLIENT:SASL_PLAINTEXT"
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: KAFKA_SASL_ENABLED_MECHANISMS, value: \"PLAIN\" }\n        - { name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: \"PLAIN\" }\n        - { name: KAFKA_SASL_JAAS_CONFIG, value: \"org.apache.kafka.common.security.plain.PlainLoginModule required username=a password=b user_a=b;\" }\n        - { name: KAFKA_HEAP_OPTS"
