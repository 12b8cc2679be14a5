# The image of an operator gets the variables of the image of the project.
# verdict: kafka nodeFails unknown
# says: the setting may have no effect: only some images make settings from variables
bundle: ensembles/kafka-sound.yaml
changes:
- from: "apache/kafka:4.1.0"
  to: "quay.io/strimzi/kafka:0.47.0-kafka-4.0.0"
