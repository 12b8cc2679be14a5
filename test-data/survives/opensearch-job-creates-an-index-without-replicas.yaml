# A Job creates an index that is on one node only.
# verdict: search nodeFails unknown
# says: an index or the votes may have no node to spare
apiVersion: v1
kind: Service
metadata: { name: search }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: search }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: search }
spec:
  replicas: 3
  serviceName: search
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: search }
  template:
    metadata:
      labels: { app: search }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app: search }
      containers:
      - name: search
        image: opensearchproject/opensearch:3.2.0
        env:
        - { name: discovery.seed_hosts, value: search }
        volumeMounts:
        - { name: data, mountPath: /usr/share/opensearch/data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: setup }
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: curl
        image: curlimages/curl:8.16.0
        args: [-XPUT, "http://search:9200/orders", --json, '{"settings": {"number_of_replicas": 0}}']
