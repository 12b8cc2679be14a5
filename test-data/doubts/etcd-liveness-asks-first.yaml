# Liveness runs etcdctl against etcd-0 in every pod; when the node of etcd-0 fails the other two are killed again and again.
# verdict: etcd nodeFails unknown
# says: the livenessProbe of each member asks etcd-0
bundle: ensembles/etcd-sound.yaml
changes:
- from: "          httpGet: { path: /livez, port: client }\n"
  to: |2
              exec: { command: [etcdctl, "--endpoints=http://etcd-0.etcd:2379", endpoint, health] }
              timeoutSeconds: 10
