# The image has no shell.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe runs `sh -c etcdctl version`
bundle: ensembles/etcd-sound.yaml
changes:
- from: "httpGet: { path: /livez, port: client }"
  to: "exec: { command: [sh, -c, etcdctl version] }"
