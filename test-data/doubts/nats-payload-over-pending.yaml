# max_payload 128MB exceeds the default max_pending of 64MB; the server refuses to start.
# verdict: nats all unknown
# says: Quorate does not know this value of max_payload, which may stop a member
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: |2
        http: 8222
        max_payload: 128MB
