# Advice to select only the replicas would bring a warning that advises this budget again.
# finding: warning overlapping-budgets
# says: delete this PodDisruptionBudget
# never says: spilo-role: replica
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: shop-orders}
spec:
  numberOfInstances: 2
  teamId: shop
  volume: {size: 5Gi}
  postgresql: {version: "17"}
---
apiVersion: acid.zalan.do/v1
kind: OperatorConfiguration
metadata: {name: operator, namespace: operators}
configuration:
  kubernetes: {enable_pod_antiaffinity: true}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: own}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {application: spilo}}
