# Operator mode with a JWT file that is not mounted; the server exits.
# verdict: nats all unknown
# says: Quorate does not know the setting operator, which may stop a member
bundle: ensembles/nats-sound.yaml
changes:
- from: "    server_name: $POD_NAME\n"
  to: |2
        server_name: $POD_NAME
        operator: /etc/nats/operator.jwt
        resolver: MEMORY
