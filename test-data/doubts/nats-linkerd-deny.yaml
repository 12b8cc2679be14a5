# Linkerd is injected with the inbound policy deny and no authorization.
# verdict: nats all unknown
# says: Linkerd denies all traffic to the members that no other object allows
bundle: ensembles/nats-sound.yaml
changes:
- from: "    metadata:\n"
  to: |2
        metadata:
          annotations: {linkerd.io/inject: enabled, config.linkerd.io/default-inbound-policy: deny}
