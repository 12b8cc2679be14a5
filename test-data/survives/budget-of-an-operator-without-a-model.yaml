# An operator owns the budget, and loosens it when a node is cordoned. The user cannot change it.
# no finding: blocks-drains
# says: the PodDisruptionBudget belongs to Cache sessions
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sessions}
spec:
  replicas: 2
  serviceName: sessions
  selector: {matchLabels: {app: sessions}}
  template:
    metadata: {labels: {app: sessions}}
    spec:
      containers: [{name: cache, image: example.com/cache:1}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: sessions
  ownerReferences:
    - {apiVersion: example.com/v1, kind: Cache, name: sessions, uid: "1", controller: true}
spec:
  maxUnavailable: 0
  selector: {matchLabels: {app: sessions}}
