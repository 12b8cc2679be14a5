# The operator never updates its budget, so the advice says to delete it.
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  galera: {enabled: true}
  affinity: {antiAffinityEnabled: true}
  podDisruptionBudget: {maxUnavailable: 66%}
