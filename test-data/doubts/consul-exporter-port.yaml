# A native exporter sidecar is told to listen on 8500, which it takes before Consul starts; the agent cannot bind.
# verdict: consul all unknown
# says: container "exporter" listens on port 8500 of the server
bundle: survives/consul-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 100, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 100, fsGroup: 1000 }
          initContainers:
          - name: exporter
            image: prom/consul-exporter:v0.13.0
            restartPolicy: Always
            args: ["--web.listen-address=:8500"]
            startupProbe: { tcpSocket: { port: 8500 } }
