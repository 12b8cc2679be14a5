# TLS client authentication on a plain listener is refused.
# verdict: controllers all unknown
# says: a listener of the Kafka needs TLS for its type or its authentication
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { name: plain, port: 9092, type: internal, tls: false }\n"
  to: "    - { name: plain, port: 9092, type: internal, tls: false, authentication: { type: tls } }\n"
