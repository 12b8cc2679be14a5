# The tool of the probe inherits the port for JMX.
# verdict: kafka nodeFails unknown
# says: the tool of a probe or a hook opens the same port as the server, and fails
bundle: ensembles/kafka-sound.yaml
changes:
- from: "tcpSocket: { port: client }"
  to: "exec: { command: [/opt/kafka/bin/kafka-broker-api-versions.sh, --bootstrap-server, \"localhost:9092\"] }\n          timeoutSeconds: 20"
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: JMX_PORT, value: \"9999\" }\n        - { name: KAFKA_HEAP_OPTS"
