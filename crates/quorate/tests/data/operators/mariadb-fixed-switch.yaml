# The webhook denies a change of antiAffinityEnabled, so the advice is a term.
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  galera: {enabled: true}
  affinity: {antiAffinityEnabled: false}
