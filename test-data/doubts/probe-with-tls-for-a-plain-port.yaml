# The probe uses TLS, and the server does not.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe uses HTTPS, but no setting gives the server TLS
bundle: ensembles/etcd-sound.yaml
changes:
- from: "{ path: /livez, port: client }"
  to: "{ path: /livez, port: client, scheme: HTTPS }"
