# The listener of the management plugin has TLS, but no certificate.
# verdict: rabbitmq nodeFails unknown
# says: the listener also needs a certificate
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "cluster_formation.peer_discovery_backend"
  to: "management.ssl.port = 15671\n    cluster_formation.peer_discovery_backend"
