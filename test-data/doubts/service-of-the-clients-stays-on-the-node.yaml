# Clients reach only the member on their own node.
# verdict: etcd drain unknown
# says: the Service etcd-client leads each client only to the member on its own node
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: v1
  kind: Service
  metadata: { name: etcd-client }
  spec:
    selector: { app.kubernetes.io/name: etcd }
    ports: [{ port: 2379 }]
    internalTrafficPolicy: Local
