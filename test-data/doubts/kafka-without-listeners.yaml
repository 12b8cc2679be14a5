# The image derives the listeners from the advertised ones, which have none for controllers.
# verdict: kafka nodeFails unknown
# says: the server also needs a listener for controllers
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: KAFKA_LISTENERS, value: \"CLIENT://:9092,CONTROLLER://:9093\" }\n"
  to: ""
