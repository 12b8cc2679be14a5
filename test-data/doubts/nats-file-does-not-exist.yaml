# The ConfigMap has no such file.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: the command names /etc/nats/server.conf, which the ConfigMap there does not have
bundle: ensembles/nats-sound.yaml
changes:
- from: "/etc/nats/nats.conf]"
  to: "/etc/nats/server.conf]"
