# The name of a member is that of its node.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the identity or a directory of a member has spec.nodeName, which can change with each pod
bundle: ensembles/etcd-sound.yaml
changes:
- from: "fieldPath: metadata.name"
  to: "fieldPath: spec.nodeName"
