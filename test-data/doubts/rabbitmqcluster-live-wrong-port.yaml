# Liveness probes the TLS port, which is not open; all nodes are killed again and again.
# verdict: mq all unknown
# says: Quorate does not know the setting spec.override.statefulSet.spec.template.spec.containers.livenessProbe.tcpSocket.port, which
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "            containers: []\n"
  to: |2
                containers:
                - name: rabbitmq
                  livenessProbe: { tcpSocket: { port: 5671 } }
