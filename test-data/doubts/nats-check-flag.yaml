# -t only tests the configuration and exits.
# verdict: nats all unknown
# says: Quorate does not know the setting -t, which may stop a member
bundle: ensembles/nats-sound.yaml
changes:
- from: "        args: [--config, /etc/nats/nats.conf]\n"
  to: "        args: [--config, /etc/nats/nats.conf, -t]\n"
