# Pods get the labels of spec.inheritedMetadata; the budget and the spread constraint select one.
# no finding: spread-selects-nothing
# no finding: missing-budget
# never says: needs the label
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: shop, namespace: data}
spec:
  instances: 3
  storage: {size: 10Gi}
  enablePDB: false
  inheritedMetadata: {labels: {app: shop-db}}
  affinity: {enablePodAntiAffinity: false}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: shop-db}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop-db, namespace: data}
spec:
  minAvailable: 2
  selector: {matchLabels: {app: shop-db}}
