# No member founds the cluster.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --initial-cluster-state
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --initial-cluster-state=existing
