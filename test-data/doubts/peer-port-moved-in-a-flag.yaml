# The server listens on another port than the list names.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --listen-peer-urls has port 2381, but the container declares 2380 and not 2381
bundle: ensembles/etcd-sound.yaml
changes:
- from: "0.0.0.0:2380"
  to: "0.0.0.0:2381"
