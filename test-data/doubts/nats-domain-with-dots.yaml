# The domain is not one of DNS.
# verdict: nats nodeFails,drain,update unknown
# says: the server exits: the name of a domain has no dots
bundle: ensembles/nats-sound.yaml
changes:
- from: "store_dir: /data }"
  to: "store_dir: /data, domain: example.com }"
