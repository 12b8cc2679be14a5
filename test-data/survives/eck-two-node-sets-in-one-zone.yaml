# Two of the three masters are bound to the same zone.
# verdict: search nodeFails survives
# verdict: search zoneFails fails|unknown
# says: a zone has up to 2 of the members
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search}
spec:
  version: 9.1.0
  nodeSets:
    - name: a
      count: 1
      podTemplate:
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: search}}
                  topologyKey: kubernetes.io/hostname
    - name: b
      count: 1
      podTemplate:
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: search}}
                  topologyKey: kubernetes.io/hostname
    - name: c
      count: 1
      podTemplate:
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: search}}
                  topologyKey: kubernetes.io/hostname
