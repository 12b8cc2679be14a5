# All brokers advertise localhost, left from port-forwarding.
# verdict: controllers all unknown
# says: a listener of the Kafka advertises a loopback address
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { name: plain, port: 9092, type: internal, tls: false }\n"
  to: "    - { name: plain, port: 9092, type: internal, tls: false, configuration: { advertisedHostTemplate: localhost } }\n"
