# The liveness probe has host 127.0.0.1, which is the node and not the pod; all servers are killed again and again.
# verdict: consul all unknown
# says: container "consul" has a livenessProbe that checks the host 127.0.0.1 instead of the pod
bundle: survives/consul-sound.yaml
changes:
- from: "          timeoutSeconds: 5\n"
  to: |2
              timeoutSeconds: 5
            livenessProbe:
              httpGet: { host: 127.0.0.1, path: /v1/status/leader, port: http }
