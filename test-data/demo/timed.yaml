# A valid ZooKeeper, for which `make bench` compares the time of the modules.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
  labels: { app.kubernetes.io/name: zookeeper }
spec:
  replicas: 3
  serviceName: zookeeper
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: zookeeper }
  template:
    metadata:
      labels: { app.kubernetes.io/name: zookeeper }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: zookeeper }
      terminationGracePeriodSeconds: 30
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
      containers:
      - name: zookeeper
        image: zookeeper:3.9.3
        command: [sh, -c, "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"]
        ports:
        - { name: client, containerPort: 2181 }
        - { name: server, containerPort: 2888 }
        - { name: leader-election, containerPort: 3888 }
        env:
        - { name: ZOO_SERVERS, value: "server.1=zookeeper-0.zookeeper:2888:3888;2181 server.2=zookeeper-1.zookeeper:2888:3888;2181 server.3=zookeeper-2.zookeeper:2888:3888;2181" }
        - { name: ZOO_DATA_LOG_DIR, value: /data }
        - { name: ZOO_4LW_COMMANDS_WHITELIST, value: ruok }
        - { name: JVMFLAGS, value: -Xmx512m }
        resources:
          requests: { cpu: 500m, memory: 1Gi }
          limits: { cpu: "1", memory: 1Gi }
        readinessProbe:
          exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep imok"] }
          periodSeconds: 10
          timeoutSeconds: 5
        livenessProbe:
          exec: { command: [sh, -c, "echo ruok | nc -w 2 127.0.0.1 2181 | grep imok"] }
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        volumeMounts:
        - { name: data, mountPath: /data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
