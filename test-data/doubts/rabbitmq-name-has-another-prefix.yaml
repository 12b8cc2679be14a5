# The list has rabbit@, and the nodes have mq@.
# verdict: rabbitmq nodeFails unknown
# says: the names of the nodes may begin otherwise than those in the list
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbit@$(POD_NAME).rabbitmq"
  to: "mq@$(POD_NAME).rabbitmq"
