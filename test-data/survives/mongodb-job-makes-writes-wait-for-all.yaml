# A Job makes each write wait for all members.
# verdict: mongodb nodeFails,drain unknown
apiVersion: v1
kind: Service
metadata:
  name: mongodb
  labels: { app.kubernetes.io/name: mongodb }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: mongodb }
  ports:
  - { name: mongodb, port: 27017 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mongodb
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: mongodb }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongodb
  labels: { app.kubernetes.io/name: mongodb }
spec:
  replicas: 3
  serviceName: mongodb
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: mongodb }
  template:
    metadata:
      labels: { app.kubernetes.io/name: mongodb }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: mongodb }
      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
      containers:
      - name: mongodb
        image: mongo:8.0
        ports:
        - { name: mongodb, containerPort: 27017 }
        args: [--replSet=rs0, --bind_ip_all]
        readinessProbe:
          exec: { command: [mongosh, --quiet, --eval, "db.adminCommand('ping')"] }
          timeoutSeconds: 10
        livenessProbe:
          exec: { command: [mongosh, --quiet, --eval, "db.adminCommand('ping')"] }
          timeoutSeconds: 10
          periodSeconds: 30
          failureThreshold: 6
        resources:
          requests: { cpu: 500m, memory: 2Gi }
          limits: { memory: 2Gi }
        volumeMounts:
        - { name: data, mountPath: /data/db }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
---
apiVersion: batch/v1
kind: Job
metadata: {name: concern}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: j
        image: mongo:8.0
        command: [sh, -c, "mongosh \"mongodb://mongodb-0.mongodb/?replicaSet=rs0\" --eval \"db.adminCommand({setDefaultRWConcern:1, defaultWriteConcern:{w:3}})\""]
