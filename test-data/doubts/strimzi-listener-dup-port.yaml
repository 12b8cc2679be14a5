# A second listener on the same port is refused.
# verdict: controllers all unknown
# says: two listeners of the Kafka have the same name or port
bundle: survives/strimzi-sound.yaml
changes:
- from: "    listeners:\n"
  to: |2
        listeners:
        - { name: tls, port: 9092, type: internal, tls: true }
