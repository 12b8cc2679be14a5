# The folder alone does not turn JetStream on.
# verdict: nats nodeFails,drain,update unknown
# says: the manifests do not show that JetStream is on
bundle: ensembles/nats-sound.yaml
changes:
- from: "    jetstream { store_dir: /data }\n"
  to: ""
- from: "nats.conf]"
  to: "nats.conf, --store_dir, /data]"
