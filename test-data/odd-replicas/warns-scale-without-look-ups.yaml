# Without the grant a warning says so.
expect: accept
lookups: false
scale: { from: 3, to: 4 }
says: ["odd-replicas could not check this object", "contextAwareResources"]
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
