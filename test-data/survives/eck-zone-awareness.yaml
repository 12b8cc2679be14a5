# With zoneAwareness (ECK 3.4), the operator fills in the selector of the user's zone constraint.
# verdict: search zoneFails survives
# no finding: spread-selects-nothing
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search, namespace: data}
spec:
  version: 9.1.0
  nodeSets:
    - name: default
      count: 3
      zoneAwareness: {}
      podTemplate:
        spec:
          topologySpreadConstraints:
            - {maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
