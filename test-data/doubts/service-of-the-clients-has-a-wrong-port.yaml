# No container has the target port.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the Service etcd-client leads to no port that the members declare
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: v1
  kind: Service
  metadata: { name: etcd-client }
  spec:
    selector: { app.kubernetes.io/name: etcd }
    ports: [{ port: 2379, targetPort: clients }]
