# Each commit waits for the only replica.
# verdict: shop-orders nodeFails,drain,update fails
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: shop-orders}
spec:
  numberOfInstances: 2
  teamId: shop
  volume: {size: 5Gi}
  postgresql: {version: "17"}
  patroni: {synchronous_mode: true, synchronous_mode_strict: true}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: postgres-operator, namespace: operators}
data: {enable_pod_antiaffinity: "true"}
