# TimescaleDB is PostgreSQL, whose servers do not vote.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: series, namespace: data}
spec:
  serviceName: series
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: series}}
  template:
    metadata: {labels: {app: series}}
    spec:
      containers:
      - name: main
        image: timescale/timescaledb:2.17.2-pg16
        readinessProbe: {tcpSocket: {port: 5432}}
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
