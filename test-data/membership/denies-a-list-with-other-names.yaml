# Each member has the name of its pod, which the list does not use.
expect: deny
findings:
- error wrong-identity /spec/template/spec/containers/0/args/1
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "quay.io/coreos/etcd:v3.6.4"
        args:
        - --name=$(POD)
        - --initial-cluster=infra0=http://db-0.db:2380,infra1=http://db-1.db:2380,infra2=http://db-2.db:2380
        env:
        - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
