# Sentinel's liveness checks the quorum of mymaster, but the master is called main: Sentinels sit in back-off and nobody fails over.
# verdict: redis nodeFails unknown
# says: sentinel declares main, but the configuration also uses mymaster
bundle: ensembles/redis-sound.yaml
changes:
- from: "          tcpSocket: {port: sentinel}\n"
  to: |2
              tcpSocket: {port: sentinel}
            livenessProbe:
              exec:
                command: [sh, -c, "redis-cli -p 26379 sentinel ckquorum mymaster | grep ^OK"]
