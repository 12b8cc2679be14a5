# Another scheduler may ignore the anti-affinity that the operator sets.
# verdict: shop-orders nodeFails unknown
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: shop-orders}
spec:
  numberOfInstances: 2
  schedulerName: packer
  teamId: shop
  volume: {size: 5Gi}
  postgresql: {version: "17"}
---
apiVersion: acid.zalan.do/v1
kind: OperatorConfiguration
metadata: {name: operator, namespace: operators}
configuration:
  kubernetes: {enable_pod_antiaffinity: true}
