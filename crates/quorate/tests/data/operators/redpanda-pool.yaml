# A pool adds brokers, so two are not too few.
apiVersion: cluster.redpanda.com/v1alpha2
kind: Redpanda
metadata: {name: log}
spec:
  clusterSpec: {statefulset: {replicas: 2}}
---
apiVersion: cluster.redpanda.com/v1alpha2
kind: NodePool
metadata: {name: more}
spec:
  clusterRef: {name: log}
  replicas: 1
