# The server does not look in this folder.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: the server does not seem to read the file with cluster_formation.classic_config.nodes
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "/etc/rabbitmq/conf.d/10-cluster.conf"
  to: "/etc/rabbit/10-cluster.conf"
