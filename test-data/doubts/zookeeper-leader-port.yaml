# Liveness becomes a TCP check of 2888, which only the leader opens: followers are killed into back-off and the quorum goes.
# verdict: zookeeper all unknown
# says: the livenessProbe uses port 2888, on which the server may not answer it
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: |2
            livenessProbe:
              exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep imok"] }
  to: |2
            livenessProbe:
              tcpSocket: { port: server }
