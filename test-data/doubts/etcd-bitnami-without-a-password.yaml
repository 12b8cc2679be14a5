# The start script asks for a password.
# verdict: etcd nodeFails,drain,update unknown
# says: Bitnami's image exits without a password for root
bundle: ensembles/etcd-sound.yaml
changes:
- from: "quay.io/coreos/etcd:v3.6.4"
  to: "bitnami/etcd:3.6.4"
- from: "        - etcd\n"
  to: "        - /opt/bitnami/scripts/etcd/entrypoint.sh\n        - /opt/bitnami/scripts/etcd/run.sh\n"
