# The probes connect to the default port.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: --port has port 27018, but the container declares 27017 and not 27018
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --port=27018]"
