# No member founds the cluster.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: only if a cluster already runs
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --initial-cluster-state=existing
