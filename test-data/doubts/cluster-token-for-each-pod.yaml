# Each member computes another cluster ID.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --initial-cluster-token differs between the pods
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --initial-cluster-token=$(POD_NAME)
