# The real StatefulSet has a random name. That of the model stands for it, so its pod counts once.
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata: {name: shop}
spec: {instances: [{name: main}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-main-x7k2
  ownerReferences: [{apiVersion: postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster, name: shop, uid: "1"}]
spec:
  replicas: 1
  serviceName: shop-main-x7k2
  selector: {matchLabels: {postgres-operator.crunchydata.com/cluster: shop, postgres-operator.crunchydata.com/instance-set: main}}
  template:
    metadata: {labels: {postgres-operator.crunchydata.com/cluster: shop, postgres-operator.crunchydata.com/instance-set: main}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 101, fsGroup: 101}
      containers:
        - name: postgres
          image: postgres
          resources: {requests: {cpu: 1}, limits: {memory: 1Gi}}
          readinessProbe: {httpGet: {path: /readiness, port: 8008}}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
