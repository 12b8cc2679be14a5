# Only the list has the domain of the cluster.
# verdict: rabbitmq nodeFails unknown
# says: the names of the nodes may lack the domain that the list has
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "-0.rabbitmq"
  to: "-0.rabbitmq.default.svc.cluster.local"
- from: "-1.rabbitmq"
  to: "-1.rabbitmq.default.svc.cluster.local"
- from: "-2.rabbitmq"
  to: "-2.rabbitmq.default.svc.cluster.local"
