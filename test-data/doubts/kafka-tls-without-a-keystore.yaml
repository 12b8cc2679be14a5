# The image reads this variable only if the name of an advertised listener ends in SSL.
# verdict: kafka nodeFails unknown
# says: a listener has TLS, but the manifests show no keystore for it
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT:PLAINTEXT"
  to: "CLIENT:SSL"
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: KAFKA_SSL_KEYSTORE_FILENAME, value: \"kafka.jks\" }\n        - { name: KAFKA_HEAP_OPTS"
