# The variable replaces the default options, which turn authentication off.
# verdict: kafka nodeFails unknown
# says: the port for JMX needs a file of passwords, without which Java stops
bundle: ensembles/kafka-sound.yaml
changes:
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: KAFKA_JMX_OPTS, value: \"-Dcom.sun.management.jmxremote.port=9999\" }\n        - { name: KAFKA_HEAP_OPTS"
