# Quorum queues came with version 3.8.
# verdict: rabbitmq nodeFails unknown
# says: the version is older than 3.8, and has no quorum queues
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbitmq:4.1"
  to: "rabbitmq:3.7"
