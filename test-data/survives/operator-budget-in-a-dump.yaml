# The operator's own budget selects the primary by a role. The user cannot change it, and it does not hold a drain.
# no finding: undecided-selector
# no finding: overlapping-budgets
# verdict: orders drain survives
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  storage: {size: 20Gi}
  instances: 3
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-primary
  ownerReferences:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: orders, uid: "1", controller: true}
spec:
  minAvailable: 1
  selector: {matchLabels: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}}
