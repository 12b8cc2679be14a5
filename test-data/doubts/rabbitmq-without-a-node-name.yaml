# The nodes take other names than the list has.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: cluster_formation.classic_config.nodes is written this way
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "        - { name: RABBITMQ_NODENAME, value: \"rabbit@$(POD_NAME).rabbitmq\" }\n"
  to: ""
