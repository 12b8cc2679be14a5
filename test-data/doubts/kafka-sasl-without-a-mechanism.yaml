# The brokers use the default mechanism GSSAPI, which is not enabled.
# verdict: kafka nodeFails unknown
# says: the brokers need a mechanism of SASL that is also enabled
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT:PLAINTEXT"
  to: "CLIENT:SASL_PLAINTEXT"
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: KAFKA_SASL_ENABLED_MECHANISMS, value: \"PLAIN\" }\n        - { name: KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG, value: \"org.apache.kafka.common.security.plain.PlainLoginModule required username=a password=b user_a=b;\" }\n        - { name: KAFKA_HEAP_OPTS"
