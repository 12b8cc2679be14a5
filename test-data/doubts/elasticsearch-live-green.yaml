# Liveness wants green; a lost node means yellow for over a minute, so the other two are killed after 30 s.
# verdict: elasticsearch nodeFails,zoneFails fails|unknown
# says: the livenessProbe of container "elasticsearch" fails while any member is missing
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "          timeoutSeconds: 5\n"
  to: |2
              timeoutSeconds: 5
            startupProbe:
              tcpSocket: { port: http }
              failureThreshold: 60
            livenessProbe:
              httpGet: { path: "/_cluster/health?wait_for_status=green&timeout=1s", port: http }
              timeoutSeconds: 5
