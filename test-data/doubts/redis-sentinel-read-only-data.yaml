# The Sentinel's data mount is made read-only to protect the AOF: it cannot write its file and exits, so no failover.
# verdict: redis nodeFails unknown
# says: a server mounts its claim only for reading
bundle: ensembles/redis-sound.yaml
changes:
- from: |2
              tcpSocket: {port: sentinel}
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data}
  to: |2
              tcpSocket: {port: sentinel}
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data, readOnly: true}
