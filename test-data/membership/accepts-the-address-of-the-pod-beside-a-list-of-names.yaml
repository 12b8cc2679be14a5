# With a list of members, etcd stores the names of that list, and not the advertised address.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd }
spec:
  serviceName: etcd
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: etcd } }
  template:
    metadata: { labels: { app: etcd } }
    spec:
      containers:
      - name: etcd
        image: "quay.io/coreos/etcd:v3.6.4"
        env:
        - { name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
        args:
        - --initial-advertise-peer-urls=http://$(IP):2380
        - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
