# tls: false is dropped as a default; the field is required and the Kafka is refused.
# verdict: controllers all unknown
# says: a listener of the Kafka lacks port, tls or type
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { name: plain, port: 9092, type: internal, tls: false }\n"
  to: "    - { name: plain, port: 9092, type: internal }\n"
