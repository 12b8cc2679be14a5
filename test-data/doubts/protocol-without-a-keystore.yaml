# The listener has no certificate.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP needs certificates or passwords, but the container has no Secret for them
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT:PLAINTEXT,"
  to: "CLIENT:SSL,"
