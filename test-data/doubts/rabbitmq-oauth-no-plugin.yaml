# OAuth 2 is made the only login backend, but its plugin is not enabled: no client can log in.
# verdict: rabbitmq all unknown
# says: Quorate does not know this value of auth_backends.1, which may stop a member
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "  10-cluster.conf: |\n"
  to: |2
      10-cluster.conf: |
        auth_backends.1 = rabbit_auth_backend_oauth2
