# The configuration of the operator keeps the members apart.
# verdict: shop-orders nodeFails survives
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: shop-orders}
spec:
  numberOfInstances: 2
  teamId: shop
  volume: {size: 5Gi}
  postgresql: {version: "17"}
---
apiVersion: acid.zalan.do/v1
kind: OperatorConfiguration
metadata: {name: operator, namespace: operators}
configuration:
  kubernetes: {enable_pod_antiaffinity: true}
