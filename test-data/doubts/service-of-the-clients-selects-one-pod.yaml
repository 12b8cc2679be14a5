# All clients depend on the first pod.
# verdict: etcd nodeFails,drain unknown
# says: the Service etcd-client selects a single pod
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: v1
  kind: Service
  metadata: { name: etcd-client }
  spec:
    selector: { statefulset.kubernetes.io/pod-name: etcd-0 }
    ports: [{ port: 2379 }]
