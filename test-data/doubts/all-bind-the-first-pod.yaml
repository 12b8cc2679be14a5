# Only one pod has this address.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: --bind_ip is the same for all members
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all"
  to: "--bind_ip=mongodb-0.mongodb"
