# Three racks are one system with one budget, and nothing keeps its members apart.
apiVersion: scylla.scylladb.com/v1
kind: ScyllaCluster
metadata: {name: shop}
spec:
  version: 6.2.0
  datacenter:
    name: east
    racks:
      - {name: a, members: 1, storage: {capacity: 1Gi}}
      - {name: b, members: 1, storage: {capacity: 1Gi}}
      - {name: c, members: 1, storage: {capacity: 1Gi}}
