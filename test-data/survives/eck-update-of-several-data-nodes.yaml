# The change budget lets an update restart two data nodes at once.
# says: an update can restart 2 nodes at once
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search}
spec:
  version: 9.1.0
  nodeSets:
    - {name: data, count: 4, config: {node.roles: [data, ingest]}}
  updateStrategy: {changeBudget: {maxUnavailable: 2}}
