# The server answers /health, but not /healthz.
# verdict: etcd nodeFails,podReplaced unknown
# says: requests a path that Quorate does not know
bundle: ensembles/etcd-sound.yaml
changes:
- from: "path: /livez"
  to: "path: /healthz"
