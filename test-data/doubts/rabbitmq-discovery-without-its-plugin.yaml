# The backend is in a plugin that is not enabled.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: cluster_formation.peer_discovery_backend is k8s
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "= classic_config"
  to: "= k8s"
