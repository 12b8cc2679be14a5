# The kubelet expands only variables that stand earlier in the list.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: a setting has $(MY_POD_NAME), but no variable before it has this name
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CLIENT://$(POD_NAME).kafka"
  to: "CLIENT://$(MY_POD_NAME).kafka"
