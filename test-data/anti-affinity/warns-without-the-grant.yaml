# A scale cannot be judged without the set; silence would look like consent.
expect: accept
says:
- "could not check this object"
- "apps/v1 StatefulSet"
scale: { from: 1, to: 3 }
lookups: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk, namespace: a }
spec:
  replicas: 1
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers: [{ name: zookeeper, image: "zookeeper:3.9" }]
