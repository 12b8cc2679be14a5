# The names of the nodes lack the Service.
# verdict: rabbitmq nodeFails unknown
# says: the nodes may have shorter names than those in the list
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbit@$(POD_NAME).rabbitmq"
  to: "rabbit@$(POD_NAME)"
