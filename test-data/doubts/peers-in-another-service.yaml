# The name of the node has a Service that does not exist.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: RABBITMQ_NODENAME has the name POD.rabbitmq-nodes, but the Service of the pods is rabbitmq
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "$(POD_NAME).rabbitmq\""
  to: "$(POD_NAME).rabbitmq-nodes\""
