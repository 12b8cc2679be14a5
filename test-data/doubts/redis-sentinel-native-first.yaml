# An init container waits until the local Sentinel answers, but that is an ordinary container of the same pod; no pod starts.
# verdict: redis all unknown
# says: init container "wait-sentinel" connects to its own pod, but the server starts only after it
bundle: ensembles/redis-sound.yaml
changes:
- from: "      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}\n"
  to: |2
          securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}
          initContainers:
          - name: wait-sentinel
            image: redis:7.4
            command: [sh, -c, "until redis-cli -p 26379 ping; do sleep 2; done"]
