# The start line is given as one string in command; no such program exists.
# verdict: nats all unknown
# says: the command of container "nats" starts no program of NATS with JetStream that Quorate knows
bundle: ensembles/nats-sound.yaml
changes:
- from: "        args: [--config, /etc/nats/nats.conf]\n"
  to: "        command: [\"nats-server --config /etc/nats/nats.conf\"]\n"
