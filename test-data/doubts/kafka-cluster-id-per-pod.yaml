# CLUSTER_ID is the pod's name: the voters reject each other.
# verdict: kafka all unknown
# says: CLUSTER_ID differs between the pods
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: CLUSTER_ID, value: Z2hvc3RzLWFyZS1mdW4tMQ }\n"
  to: "        - { name: CLUSTER_ID, value: \"$(POD_NAME)\" }\n"
