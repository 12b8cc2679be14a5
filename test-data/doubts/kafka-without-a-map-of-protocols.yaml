# Nothing says which protocol the listener CLIENT has.
# verdict: kafka nodeFails unknown
# says: the server also needs the protocol of that listener
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: \"CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT\" }\n"
  to: ""
