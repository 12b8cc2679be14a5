# The probes grep for IMOK in capitals: liveness kills all.
# verdict: zookeeper all unknown
# says: the livenessProbe of container "zookeeper" looks for an answer that not every member may give
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: |2
            readinessProbe:
              exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep imok"] }
  to: |2
            readinessProbe:
              exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep IMOK"] }
- from: |2
            livenessProbe:
              exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep imok"] }
  to: |2
            livenessProbe:
              exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep IMOK"] }
