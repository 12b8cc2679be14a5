# The serviceName of the override becomes the label app, which the budget selects.
# no finding: budget-selects-nothing
# verdict: docs drain survives
apiVersion: mongodb.com/v1
kind: MongoDB
metadata: {name: docs}
spec:
  type: ReplicaSet
  members: 3
  statefulSet: {spec: {serviceName: own}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: docs}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: own}}
