# No pod is created without its account.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the pods need the ServiceAccount etcd-server, but the input has only etcd
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          serviceAccountName: etcd-server
          containers:
adds: |
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: etcd }
