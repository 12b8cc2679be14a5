# The image does not add its tools to PATH.
# verdict: kafka nodeFails unknown
# says: the command can fail: this image has its tools only in /opt/kafka/bin
bundle: ensembles/kafka-sound.yaml
changes:
- from: "tcpSocket: { port: client }"
  to: "exec: { command: [kafka-broker-api-versions.sh, --bootstrap-server, \"localhost:9092\"] }\n          timeoutSeconds: 20"
