# The API server accepts these sizes, and the operators do not.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: { name: shop }
spec:
  pxc: { size: 7 }
  haproxy: { enabled: true, size: 1 }
---
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: { name: docs }
spec:
  replsets:
    - { name: rs0, size: 2, arbiter: { enabled: true, size: 1 } }
    - { name: rs1, size: 4 }
