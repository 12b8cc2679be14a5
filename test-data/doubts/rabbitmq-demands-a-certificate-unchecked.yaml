# Erlang refuses this pair of options.
# verdict: rabbitmq nodeFails unknown
# says: the listener for TLS does not start without verify_peer
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "cluster_formation.peer_discovery_backend"
  to: "ssl_options.verify = verify_none\n    ssl_options.fail_if_no_peer_cert = true\n    cluster_formation.peer_discovery_backend"
