# An include of a file that is not in the ConfigMap.
# verdict: nats all unknown
# says: Quorate does not know the setting include, which may stop a member
bundle: ensembles/nats-sound.yaml
changes:
- from: "    server_name: $POD_NAME\n"
  to: |2
        server_name: $POD_NAME
        include ./auth.conf
