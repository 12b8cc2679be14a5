# 3.6 takes only one of the two.
# verdict: etcd nodeFails,drain,update unknown
# says: the server refuses the experimental flag for the same setting
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --watch-progress-notify-interval=5s\n        - --experimental-watch-progress-notify-interval=5s\n"
