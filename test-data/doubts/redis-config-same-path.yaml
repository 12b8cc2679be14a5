# The ConfigMap is mounted at /etc/redis while the commands still name /config.
# verdict: redis all unknown
# says: the command of container "redis" starts no program of Redis and Valkey servers that Quorate knows
bundle: ensembles/redis-sound.yaml
changes:
- from: |2
                command: [sh, -c, redis-cli ping | grep PONG]
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
  to: |2
                command: [sh, -c, redis-cli ping | grep PONG]
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/redis}
- from: |2
              tcpSocket: {port: sentinel}
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
  to: |2
              tcpSocket: {port: sentinel}
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/redis}
