# All nodes have the same name.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: RABBITMQ_NODENAME has only a loopback address, which no other pod reaches
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbit@$(POD_NAME).rabbitmq"
  to: "rabbit@localhost"
