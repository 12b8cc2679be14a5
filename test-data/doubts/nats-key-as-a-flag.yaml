# The server has no such flag.
# verdict: nats nodeFails,drain,update unknown
# says: the server may exit: most keys of its file are not flags
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats.conf]"
  to: "nats.conf, --max_payload=8MB]"
