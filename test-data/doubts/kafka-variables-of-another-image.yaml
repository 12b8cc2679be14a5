# The image of Bitnami reads only some variables without CFG.
# verdict: kafka nodeFails unknown
# says: the setting has no effect: this image wants CFG in the name of that variable
bundle: ensembles/kafka-sound.yaml
changes:
- from: "apache/kafka:4.1.0"
  to: "bitnami/kafka:4.0.0"
