# The server listens on another port than the list names.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the setting --listen-peer-urls opens port 2381, but the container declares others, such as 2380
bundle: ensembles/etcd-sound.yaml
changes:
- from: "0.0.0.0:2380"
  to: "0.0.0.0:2381"
