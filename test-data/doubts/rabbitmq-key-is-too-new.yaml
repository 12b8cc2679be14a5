# Version 3.13 refuses a key that it does not know.
# verdict: rabbitmq nodeFails unknown
# says: the node may not start: its version may be older than that key
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbitmq:4.1"
  to: "rabbitmq:3.13"
- from: "cluster_formation.peer_discovery_backend"
  to: "quorum_queue.initial_cluster_size = 3\n    cluster_formation.peer_discovery_backend"
