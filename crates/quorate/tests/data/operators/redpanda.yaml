# The defaults are sound. The second cluster switches off its claims and its required anti-affinity.
apiVersion: cluster.redpanda.com/v1alpha2
kind: Redpanda
metadata: {name: log}
spec:
  clusterSpec: {}
---
apiVersion: cluster.redpanda.com/v1alpha2
kind: Redpanda
metadata: {name: trial}
spec:
  clusterSpec:
    storage: {persistentVolume: {enabled: false}}
    statefulset: {podAntiAffinity: {type: soft}}
