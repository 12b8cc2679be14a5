# The budget needs a label that the model does not know. The operator may still set it.
# no finding: missing-budget
# no finding: budget-selects-nothing
# verdict: orders drain unknown
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  storage: {size: 20Gi}
  instances: 3
  enablePDB: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: orders}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {team: shop}}
