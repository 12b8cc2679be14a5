# A native exporter sidecar has a startup probe on the server's monitor port: the server starts only after that probe passes.
# verdict: nats all unknown
# says: sidecar "exporter" waits for port 8222, but the server starts only after it
bundle: ensembles/nats-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - name: exporter
            image: natsio/prometheus-nats-exporter:0.17.3
            restartPolicy: Always
            args: [-varz, "http://localhost:8222"]
            startupProbe:
              httpGet: { path: /varz, port: 8222 }
