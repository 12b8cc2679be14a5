# The probes connect to the default port.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: the setting --port opens port 27018, but the container declares others, such as 27017
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --port=27018]"
