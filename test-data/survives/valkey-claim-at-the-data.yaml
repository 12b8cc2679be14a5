# The claim is where Bitnami's image writes.
# verdict: cache fullRestart survives
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache }
spec:
  replicas: 1
  serviceName: cache
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      containers:
      - name: valkey
        image: bitnamilegacy/valkey:8.0
        readinessProbe: { tcpSocket: { port: 6379 } }
        volumeMounts: [{ name: data, mountPath: /bitnami/valkey/data }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
