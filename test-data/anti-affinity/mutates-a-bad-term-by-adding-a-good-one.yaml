# What the bad term is for nobody knows: it stays.
expect: accept
settings: { mutate: true }
says: ['anti-affinity added an entry with labelSelector and topologyKey "kubernetes.io/hostname" to spec.template.spec.affinity']
mutated:
  spec:
    template:
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: x } } }
            - { labelSelector: { matchLabels: { app: zk } }, topologyKey: kubernetes.io/hostname }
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
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: x } } }
      containers: [{ name: zookeeper, image: "zookeeper:3.9" }]
