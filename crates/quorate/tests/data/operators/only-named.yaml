# These systems have no model, and none of their fields looks like storage.
apiVersion: nifi.konpyutaika.com/v1
kind: NifiCluster
metadata: {name: flows}
spec:
  nodes: [{id: 1}]
---
apiVersion: piraeus.io/v1
kind: LinstorCluster
metadata: {name: linstor}
spec:
  nodeSelector: {storage: "yes"}
---
apiVersion: database.arangodb.com/v1
kind: ArangoDeployment
metadata: {name: graph}
spec:
  mode: Cluster
