# Heartbeat = 60s is no integer.
# verdict: rabbitmq all unknown
# says: Quorate does not know this value of heartbeat, which may stop a member
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "  10-cluster.conf: |\n"
  to: |2
      10-cluster.conf: |
        heartbeat = 60s
