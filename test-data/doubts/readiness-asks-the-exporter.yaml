# The probe connects to a port of another container.
# verdict: kafka drain,update unknown
# says: the readinessProbe of container "kafka" does not ask the server itself
bundle: ensembles/kafka-sound.yaml
changes:
- from: "tcpSocket: { port: client }"
  to: "tcpSocket: { port: 9308 }"
- from: "      containers:\n"
  to: |2
          containers:
          - name: exporter
            image: example.com/exporter:1
            ports: [{ containerPort: 9308 }]
