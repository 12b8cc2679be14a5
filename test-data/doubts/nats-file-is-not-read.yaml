# Without the flag, the server reads no file.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: a script runs `--jetstream -m 8222 --store_dir`
bundle: ensembles/nats-sound.yaml
changes:
- from: "args: [--config, /etc/nats/nats.conf]"
  to: "args: [--jetstream, -m, \"8222\", --store_dir, /data]"
