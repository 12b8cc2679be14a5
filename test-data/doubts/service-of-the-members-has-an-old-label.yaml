# No name of a pod resolves.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the Service etcd does not select all members
bundle: ensembles/etcd-sound.yaml
changes:
- from: "  selector: { app.kubernetes.io/name: etcd }\n  ports"
  to: "  selector: { app: etcd }\n  ports"
