# No budget selected the old labels either, so the new label excuses nothing.
expect: deny
settings: { preset: strict }
before: { spec: { replicas: 0, template: { metadata: { labels: { helm.sh/chart: zk-1.0.0 } } } } }
findings:
- error missing-budget /metadata/name
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk, namespace: a }
spec:
  replicas: 3
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk, helm.sh/chart: zk-1.0.1 } }
    spec:
      containers: [{ name: main, image: "zookeeper:3.9" }]
