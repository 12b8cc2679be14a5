# The Sentinel container is removed; no failover.
# verdict: redis nodeFails unknown
# says: the manifests do not show that the other members take over if one is missing
bundle: ensembles/redis-sound.yaml
changes:
- from: |2
          - name: sentinel
            image: redis:7.4
            command: [sh, -c, cp -n /config/sentinel.conf /data/; exec redis-sentinel /data/sentinel.conf]
            ports:
            - {name: sentinel, containerPort: 26379}
            readinessProbe:
              tcpSocket: {port: sentinel}
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 2Gi}
            volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
  to: ''
