# The owner sees an anti-affinity in the file, so the message must say why it does not count.
expect: deny
findings:
- error no-anti-affinity /spec/template/spec/affinity/podAntiAffinity
says: [indented under nodeAffinity]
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
      containers: [{ name: zookeeper, image: "zookeeper:3.9" }]
      affinity:
        nodeAffinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: zk } } }
