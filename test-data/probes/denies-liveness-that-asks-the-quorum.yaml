# etcd answers /health for the cluster.
expect: deny
findings:
- error liveness-asks-quorum /spec/template/spec/containers/0/livenessProbe/httpGet/path
patches:
  liveness-asks-quorum: [{"op": "replace", "path": "/spec/template/spec/containers/0/livenessProbe/httpGet/path", "value": "/health?exclude=NOSPACE&serializable=true"}]
facts:
  liveness-asks-quorum: [{"container":"etcd","probe":"liveness","system":"etcd"}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: x, namespace: a }
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: x } }
  template:
    metadata: { labels: { app: x } }
    spec:
      containers:
      - name: etcd
        image: "quay.io/coreos/etcd:v3.5.21"
        ports: [{ name: client, containerPort: 2379 }]
        readinessProbe: { httpGet: { path: /readyz, port: client } }
        livenessProbe: { httpGet: { path: /health, port: client } }
