# A native sidecar runs a Consul client agent on the same ports; it binds first and the server cannot start.
# verdict: consul all unknown
# says: sidecar "agent" waits for port 8301, but the server starts only after it
bundle: survives/consul-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 100, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 100, fsGroup: 1000 }
          initContainers:
          - name: agent
            image: hashicorp/consul:1.21.4
            restartPolicy: Always
            command: [consul, agent, -data-dir=/tmp/agent, -retry-join=consul]
            startupProbe:
              tcpSocket: { port: 8301 }
