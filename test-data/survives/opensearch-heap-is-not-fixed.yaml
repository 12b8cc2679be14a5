# The server checks at its start that both sizes of the heap are equal.
# verdict: search nodeFails unknown
# says: -Xms differs from -Xmx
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
        - { name: OPENSEARCH_JAVA_OPTS, value: -Xms512m -Xmx2g }
        volumeMounts:
        - { name: data, mountPath: /usr/share/opensearch/data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
