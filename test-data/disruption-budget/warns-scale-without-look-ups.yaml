# Without the grant a Scale cannot be judged, and that is said.
expect: accept
lookups: false
scale: { from: 3, to: 5 }
says: ["disruption-budget could not check this object: this policy may not look up apps/v1 StatefulSet zk; grant it"]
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
