# etcd listens only on IP addresses.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --listen-peer-urls has a name, but a server may listen only on an IP address
bundle: ensembles/etcd-sound.yaml
changes:
- from: "http://0.0.0.0:2380"
  to: "http://$(POD_NAME).etcd:2380"
