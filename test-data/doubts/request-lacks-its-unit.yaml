# No node has 500 cores.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: container "etcd" has so little or so much cpu that it may not start
bundle: ensembles/etcd-sound.yaml
changes:
- from: "cpu: 500m"
  to: "cpu: 500"
