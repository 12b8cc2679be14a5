# The probe uses TLS, and the server does not.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe uses TLS, but no setting gives it to the server
bundle: ensembles/etcd-sound.yaml
changes:
- from: "{ path: /livez, port: client }"
  to: "{ path: /livez, port: client, scheme: HTTPS }"
