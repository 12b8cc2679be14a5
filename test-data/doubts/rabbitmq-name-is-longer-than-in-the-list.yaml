# Both names lead to the pod, but Erlang compares their text.
# verdict: rabbitmq nodeFails unknown
# says: the nodes have longer names than those in the list
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbit@$(POD_NAME).rabbitmq"
  to: "rabbit@$(POD_NAME).rabbitmq.default.svc.cluster.local"
