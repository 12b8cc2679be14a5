# The operator names no owner. The StatefulSet comes from a cluster and has its labels, so both objects are one system.
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: shop}
spec: {teamId: shop, numberOfInstances: 2}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
  uid: "1"
spec:
  replicas: 2
  serviceName: shop
  selector: {matchLabels: {application: spilo, cluster-name: shop}}
  template:
    metadata: {labels: {application: spilo, cluster-name: shop}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 101, fsGroup: 101}
      containers:
        - name: postgres
          image: spilo-17
          resources: {requests: {cpu: 1}, limits: {memory: 1Gi}}
          readinessProbe: {httpGet: {path: /readiness, port: 8008}}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
