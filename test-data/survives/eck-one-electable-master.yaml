# Three nodes vote, but two are voting_only, so only one can be the master.
# verdict: search drain,update fails|unknown
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search, namespace: data}
spec:
  version: 9.1.0
  nodeSets:
    - name: main
      count: 1
      config: {node.roles: [master, data, ingest]}
      podTemplate: &t
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: search}}
                  topologyKey: kubernetes.io/hostname
    - name: voters
      count: 2
      config: {node.roles: [master, voting_only, data, ingest]}
      podTemplate: *t
