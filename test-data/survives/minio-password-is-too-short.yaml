# The password has five characters, and the server needs eight.
# verdict: minio nodeFails,podReplaced unknown
# says: fewer than 8 characters
apiVersion: v1
kind: Service
metadata: { name: minio }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: minio }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: minio }
spec:
  replicas: 4
  serviceName: minio
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: minio }
  template:
    metadata:
      labels: { app: minio }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app: minio }
      containers:
      - name: minio
        image: quay.io/minio/minio:RELEASE.2024-12-18T13-15-44Z
        args: [server, "http://minio-{0...3}.minio/data"]
        env:
        - name: MINIO_ROOT_PASSWORD
          valueFrom: { secretKeyRef: { name: minio, key: password } }
        volumeMounts:
        - { name: data, mountPath: /data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
---
apiVersion: v1
kind: Secret
metadata: { name: minio }
data: { password: c2hvcnQ= }
