# A listener name with a hyphen is refused.
# verdict: controllers all unknown
# says: the name of a listener of the Kafka is not 1 to 11 small letters and digits
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { name: plain, port: 9092, type: internal, tls: false }\n"
  to: "    - { name: plain-text, port: 9092, type: internal, tls: false }\n"
