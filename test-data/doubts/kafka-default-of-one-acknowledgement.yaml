# The default of min.insync.replicas is 1.
# verdict: kafka nodeFails unknown
# says: without min.insync.replicas, a leader can acknowledge writes that no other broker has
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: KAFKA_MIN_INSYNC_REPLICAS, value: \"2\" }\n"
  to: ""
