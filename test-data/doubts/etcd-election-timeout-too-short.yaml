# The server refuses a timeout below five heartbeats.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --heartbeat-interval
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --heartbeat-interval=500
