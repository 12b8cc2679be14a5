# The list names the pods in a namespace in which they do not run.
# verdict: etcd nodeFails,podReplaced,drain,update fails
# says: container "etcd" names 1 of 3 members in --initial-cluster, without etcd-1
bundle: ensembles/etcd-sound.yaml
changes:
- from: "etcd-2.etcd:2380"
  to: "etcd-2.etcd.staging.svc:2380"
- from: "etcd-1.etcd:2380"
  to: "etcd-1.etcd.staging.svc:2380"
- from: "kind: StatefulSet\nmetadata:\n"
  to: |2
    kind: StatefulSet
    metadata:
      namespace: default
