# The term needs a label that the model does not know. The operator may still set it.
# no finding: term-selects-nothing
# verdict: search nodeFails unknown
# says: needs the label team
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search}
spec:
  version: 9.1.0
  nodeSets:
    - name: default
      count: 3
      podTemplate:
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {team: search}}
                  topologyKey: kubernetes.io/hostname
