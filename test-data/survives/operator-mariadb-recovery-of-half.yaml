# Half of three members is their majority, so the recovery starts no earlier than needed.
# verdict: shop nodeFails,fullRestart survives
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  affinity: {antiAffinityEnabled: true}
  galera: {enabled: true, recovery: {enabled: true, minClusterSize: 50%}}
