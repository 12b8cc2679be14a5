# The identity is the name of the pod.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_NODE_ID is the name of the pod, but KAFKA_CONTROLLER_QUORUM_VOTERS has numbers
bundle: ensembles/kafka-sound.yaml
changes:
- from: "fieldPath: \"metadata.labels['apps.kubernetes.io/pod-index']\""
  to: "fieldPath: metadata.name"
