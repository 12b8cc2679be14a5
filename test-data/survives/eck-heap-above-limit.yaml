# The heap of the user is as large as the memory limit.
# finding: error heap-without-room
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
          containers:
            - name: elasticsearch
              env: [{name: ES_JAVA_OPTS, value: -Xms2g -Xmx2g}]
              resources: {limits: {memory: 2Gi}}
