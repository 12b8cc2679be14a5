# The port for peers does not answer this path.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe uses port 2380, on which the server may not answer it
bundle: ensembles/etcd-sound.yaml
changes:
- from: "/livez, port: client"
  to: "/livez, port: peer"
