# The data volume is a generic ephemeral volume, whose claim is deleted with the pod.
# verdict: search fullRestart fails|unknown
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search, namespace: data}
spec:
  version: 9.1.0
  nodeSets:
    - name: default
      count: 3
      podTemplate:
        spec:
          volumes:
            - name: elasticsearch-data
              ephemeral:
                volumeClaimTemplate:
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
