# Without recovery, a person must start Galera again.
# verdict: shop fullRestart unknown
# says: a person must choose
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  galera: {enabled: true, recovery: {enabled: false}}
  affinity: {antiAffinityEnabled: true}
