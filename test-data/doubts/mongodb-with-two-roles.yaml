# A server has one role in a sharded cluster.
# verdict: mongodb podReplaced unknown
# says: refuses another of its flags
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --shardsvr, --configsvr, --port=27017]"
