# ECK gives pods a label for each data tier, and the term selects the hot one.
# verdict: search nodeFails survives
# no finding: term-selects-nothing
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search, namespace: data}
spec:
  version: 9.1.0
  nodeSets:
    - name: hot
      count: 3
      config: {node.roles: [master, data_hot, data_content, ingest]}
      podTemplate:
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: search, elasticsearch.k8s.elastic.co/node-data_hot: "true"}}
                  topologyKey: kubernetes.io/hostname
