# The range has eight servers, and four run.
# verdict: minio nodeFails unknown
# says: names the pods {0...7}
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
        args: [server, "http://minio-{0...7}.minio/data"]
        volumeMounts:
        - { name: data, mountPath: /data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
