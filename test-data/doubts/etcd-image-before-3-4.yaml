# 3.3 does not have this flag.
# verdict: etcd nodeFails,drain,update unknown
# says: Quorate knows the settings of etcd only since 3.4, and this image is older
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --log-level=info\n"
- from: "/readyz"
  to: "/health"
- from: "/livez"
  to: "\"/health?serializable=true\""
- from: "quay.io/coreos/etcd:v3.6.4"
  to: "quay.io/coreos/etcd:v3.3.27"
