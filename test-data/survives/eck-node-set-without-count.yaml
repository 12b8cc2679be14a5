# Without a count, there are no nodes, or an autoscaler decides.
# verdict: search all unknown
# says: number of members not known
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search}
spec:
  version: 9.1.0
  nodeSets:
    - name: default
