# If one of three members is missing, the operator takes the cluster for broken, and restarts it.
# verdict: shop nodeFails unknown
# says: restarts the healthy ones
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  affinity: {antiAffinityEnabled: true}
  galera: {enabled: true, recovery: {enabled: true, minClusterSize: 100%}}
