# The label node-data is false on nodes that have only the role of a tier, so the term keeps none of them apart.
# finding: error term-selects-nothing
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search}
spec:
  version: 9.1.0
  nodeSets:
    - name: hot
      count: 3
      config: {node.roles: [master, data_hot, data_content]}
      podTemplate:
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/node-data: "true"}}
                  topologyKey: kubernetes.io/hostname
