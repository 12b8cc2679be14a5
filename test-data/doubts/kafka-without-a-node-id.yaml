# The nodes have no number.
# verdict: kafka nodeFails unknown
# says: the server also needs its number
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - name: KAFKA_NODE_ID\n          # The number of the pod. The label needs Kubernetes 1.28.\n          valueFrom: { fieldRef: { fieldPath: \"metadata.labels['apps.kubernetes.io/pod-index']\" } }\n"
  to: ""
