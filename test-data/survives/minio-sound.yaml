# A distributed MinIO: 6 servers with one drive each, two in each of three zones. Parity is 3, a write needs 4. Create the Secret minio first.
# verdict: minio all survives
apiVersion: v1
kind: Service
metadata:
  name: minio
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: minio }
  ports:
  - { name: api, port: 9000 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: minio
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: minio }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: minio
spec:
  replicas: 6
  serviceName: minio
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels: { app.kubernetes.io/name: minio }
  template:
    metadata:
      labels: { app.kubernetes.io/name: minio }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: minio }
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        minDomains: 3
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: { app.kubernetes.io/name: minio }
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
      containers:
      - name: minio
        image: quay.io/minio/minio:RELEASE.2025-04-22T22-12-26Z
        args:
        - server
        - http://minio-{0...5}.minio.default.svc.cluster.local:9000/data
        ports:
        - { name: api, containerPort: 9000 }
        env:
        - { name: HOME, value: /tmp }
        - name: MINIO_ROOT_USER
          valueFrom: { secretKeyRef: { name: minio, key: user } }
        - name: MINIO_ROOT_PASSWORD
          valueFrom: { secretKeyRef: { name: minio, key: password } }
        readinessProbe:
          httpGet: { path: /minio/health/ready, port: api }
        livenessProbe:
          httpGet: { path: /minio/health/live, port: api }
          periodSeconds: 30
          failureThreshold: 6
        resources:
          requests: { cpu: 500m, memory: 4Gi }
          limits: { memory: 4Gi }
        volumeMounts:
        - { name: data, mountPath: /data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
