# The members cannot authenticate to each other.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: --auth is on
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --auth]"
