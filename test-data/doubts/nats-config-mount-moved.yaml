# The config is mounted at the chart's path, and the args are not changed.
# verdict: nats all unknown
# says: the command names /etc/nats/nats.conf, but the ConfigMap puts that file at /etc/nats-config/nats.conf
bundle: ensembles/nats-sound.yaml
changes:
- from: "        - { name: config, mountPath: /etc/nats }\n"
  to: "        - { name: config, mountPath: /etc/nats-config }\n"
