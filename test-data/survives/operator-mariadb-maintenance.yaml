# In maintenance, the operator can close the Services and refuse writes.
# verdict: shop nodeFails unknown
# says: spec.maintenance.enabled
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  affinity: {antiAffinityEnabled: true}
  galera: {enabled: true}
  maintenance: {enabled: true, readOnly: true}
