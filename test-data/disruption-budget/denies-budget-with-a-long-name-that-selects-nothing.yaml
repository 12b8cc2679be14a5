# The names show that the budget is meant for this set, so a second budget would be the wrong advice.
expect: deny
settings: { missing: deny }
findings:
- error budget-selects-nothing /spec/selector
patches: { budget-selects-nothing: [{ op: replace, path: /spec/selector, value: { matchLabels: { app: zk } } }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: zk-disruption-budget, namespace: a }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: zookeeper } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk-server, namespace: a }
spec:
  replicas: 3
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers:
      - { name: main, image: "zookeeper:3.9" }
