# The list replaces the default mechanisms.
# verdict: rabbitmq nodeFails unknown
# says: clients that send a password the usual way are refused
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "cluster_formation.peer_discovery_backend"
  to: "auth_mechanisms.1 = ANONYMOUS\n    cluster_formation.peer_discovery_backend"
