# The recovery is on by default only if its whole section is absent. Here, a timeout switches it off.
# verdict: shop fullRestart unknown
# says: set spec.galera.recovery.enabled to true
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  affinity: {antiAffinityEnabled: true}
  galera: {enabled: true, recovery: {podSyncTimeout: 10m}}
