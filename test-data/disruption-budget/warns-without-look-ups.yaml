# The same for the set itself.
expect: accept
lookups: false
says: ["disruption-budget could not check this object", "contextAwareResources"]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk, namespace: a }
spec:
  replicas: 3
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers:
      - { name: main, image: "zookeeper:3.9" }
