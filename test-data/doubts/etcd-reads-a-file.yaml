# With a file, etcd ignores all flags.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --config-file is set
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --config-file=/etc/etcd/etcd.yaml
