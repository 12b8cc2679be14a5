# The first image of the project was 3.7.0.
# verdict: kafka nodeFails unknown
# says: the image may not exist: the tags of apache/kafka have three numbers, and begin with 3.7.0
bundle: ensembles/kafka-sound.yaml
changes:
- from: "apache/kafka:4.1.0"
  to: "apache/kafka:3.6.1"
