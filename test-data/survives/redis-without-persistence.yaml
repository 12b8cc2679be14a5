# A master that comes back empty stays the master, and its replicas copy the empty data.
# verdict: redis podReplaced,drain,update,fullRestart fails|unknown
# verdict: redis nodeFails survives
apiVersion: v1
kind: Service
metadata: {name: redis}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: redis}
  ports:
  - {name: redis, port: 6379}
  - {name: sentinel, port: 26379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: redis}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: redis}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: redis}
data:
  redis.sh: |
    me=$(hostname).redis
    master=$(redis-cli -h redis -p 26379 sentinel get-master-addr-by-name main | head -1)
    master=${master:-redis-0.redis}
    [ "$master" = "$me" ] || follow="--replicaof $master 6379"
    exec redis-server /config/redis.conf --replica-announce-ip $me $follow
  redis.conf: |
    dir /data
    save ""
    min-replicas-to-write 1
  sentinel.conf: |
    port 26379
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel monitor main redis-0.redis 6379 2
    sentinel down-after-milliseconds main 5000
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  replicas: 3
  serviceName: redis
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: redis}
  template:
    metadata:
      labels: {app.kubernetes.io/name: redis}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: redis
        image: redis:7.4
        command: [sh, /config/redis.sh]
        ports:
        - {name: redis, containerPort: 6379}
        readinessProbe:
          exec:
            command: [sh, -c, redis-cli ping | grep PONG]
        resources:
          requests: {cpu: 500m, memory: 2Gi}
          limits: {memory: 2Gi}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: config, mountPath: /config}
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
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app.kubernetes.io/name: redis}
      volumes:
      - name: config
        configMap: {name: redis}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 10Gi}
