# The server cannot write to its data.
# verdict: postgres fullRestart unknown
# says: attaches its claim only for reading
apiVersion: v1
kind: Service
metadata: {name: postgres}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: postgres}
  ports:
  - {name: sql, port: 5432}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: postgres}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: postgres}
  template:
    metadata:
      labels: {app.kubernetes.io/name: postgres}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: postgres
        image: postgres:16
        ports:
        - {name: sql, containerPort: 5432}
        readinessProbe:
          exec:
            command: [pg_isready]
        resources:
          requests: {cpu: 500m, memory: 2Gi}
          limits: {memory: 2Gi}
        volumeMounts:
        - {name: data, mountPath: /var/lib/postgresql/data}
        env:
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef: {name: postgres, key: password}
        - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: postgres, readOnly: true}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: postgres}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
