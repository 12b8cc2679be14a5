# A name with a dot needs long names.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: RABBITMQ_NODENAME is rabbit@$(POD_NAME).rabbitmq
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "RABBITMQ_USE_LONGNAME, value: \"true\""
  to: "RABBITMQ_USE_LONGNAME, value: \"false\""
