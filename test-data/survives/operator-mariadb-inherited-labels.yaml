# The pods get the labels of spec.inheritMetadata.
# verdict: shop nodeFails survives
# no finding: term-selects-nothing
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  galera: {enabled: true}
  inheritMetadata: {labels: {team: shop}}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {team: shop}}
          topologyKey: kubernetes.io/hostname
