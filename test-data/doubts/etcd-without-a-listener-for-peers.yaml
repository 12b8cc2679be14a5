# By default, etcd listens on loopback.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: without --listen-peer-urls, it listens for members only on loopback
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - --listen-peer-urls=http://0.0.0.0:2380\n"
  to: ""
