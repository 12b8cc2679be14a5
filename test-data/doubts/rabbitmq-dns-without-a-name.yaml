# Discovery by DNS ignores the list of nodes.
# verdict: rabbitmq nodeFails unknown
# says: the nodes also need a name to look up
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "= classic_config"
  to: "= dns"
