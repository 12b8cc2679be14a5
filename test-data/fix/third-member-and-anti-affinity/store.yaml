apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  replicas: 2
  serviceName: zk
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec: { containers: [{ name: server, image: 'zookeeper:3.9', volumeMounts: [{ name: disk, mountPath: /data }] }] }
  volumeClaimTemplates: [{ metadata: { name: disk } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: zk-budget }
spec: { minAvailable: 2, selector: { matchLabels: { app: zk } } }
