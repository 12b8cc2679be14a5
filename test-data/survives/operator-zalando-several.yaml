# Without the configuration of the operator, the nodes of the members are not known.
# verdict: shop-orders nodeFails unknown
# verdict: shop-orders drain,update,fullRestart survives
# says: 3 members
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: shop-orders}
spec:
  numberOfInstances: 3
  teamId: shop
  volume: {size: 5Gi}
  postgresql: {version: "17"}
