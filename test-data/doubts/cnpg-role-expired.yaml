# The application's role is managed with a validUntil in the past, copied from an example; its password is refused.
# verdict: pg all unknown
# says: Quorate does not know the setting spec.managed.roles.validUntil, which may stop a member
bundle: survives/cnpg-sound.yaml
changes:
- from: "  instances: 3\n"
  to: |2
      instances: 3
      managed:
        roles:
        - name: app
          login: true
          passwordSecret: { name: pg-app }
          validUntil: "2023-04-12T15:04:05Z"
