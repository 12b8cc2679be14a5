# The configuration is in a ConfigMap, and can move the data or change the members.
# verdict: shop nodeFails,fullRestart unknown
# says: spec.myCnfConfigMapKeyRef
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  affinity: {antiAffinityEnabled: true}
  galera: {enabled: true}
  myCnfConfigMapKeyRef: {name: settings, key: my.cnf}
