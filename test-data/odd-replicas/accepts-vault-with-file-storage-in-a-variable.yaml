# These servers do not vote.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  replicas: 2
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "hashicorp/vault:1.18"
        ports: [{ containerPort: 8201 }]
        volumeMounts: [{ name: data, mountPath: /vault/file }]
        env:
        - { name: VAULT_LOCAL_CONFIG, value: "storage \"file\" { path = \"/vault/file\" }" }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
