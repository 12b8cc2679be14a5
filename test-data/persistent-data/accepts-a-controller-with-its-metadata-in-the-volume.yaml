# A controller has only metadata.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "apache/kafka:4.1.0"
        args: [/opt/kafka/bin/kafka-server-start.sh, /config/server.properties]
        volumeMounts: [{ name: data, mountPath: /var/lib/kafka/data }, { name: config, mountPath: /config }]
      volumes: [{ name: config, configMap: { name: config } }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: config }
data: { server.properties: "process.roles=controller\nlog.dirs=/tmp/logs\nmetadata.log.dir=/var/lib/kafka/data" }
