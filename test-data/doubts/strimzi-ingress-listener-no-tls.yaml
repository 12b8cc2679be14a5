# An ingress listener without TLS or hosts is refused.
# verdict: controllers all unknown
# says: the configuration of a listener of the Kafka does not fit its type
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { name: plain, port: 9092, type: internal, tls: false }\n"
  to: "    - { name: plain, port: 9092, type: ingress, tls: false }\n"
