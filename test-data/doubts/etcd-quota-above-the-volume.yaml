# The database fills up at once.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --quota-backend-bytes
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --quota-backend-bytes=1024
