# ACLs are on, the only listener is anonymous, and no rule allows anything; all producers are denied.
# verdict: controllers all unknown
# says: the Kafka checks the rights of clients, but no listener authenticates them
bundle: survives/strimzi-sound.yaml
changes:
- from: "    version: 4.0.0\n"
  to: |2
        version: 4.0.0
        authorization: { type: simple }
