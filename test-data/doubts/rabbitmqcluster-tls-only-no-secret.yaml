# Plain listeners are disabled without TLS; the operator refuses.
# verdict: mq all unknown
# says: Quorate does not read spec.tls.disableNonTLSListeners
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "  replicas: 3\n"
  to: |2
      replicas: 3
      tls: { disableNonTLSListeners: true }
