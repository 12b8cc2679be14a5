# The probe and the scripts use the old port.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: port has port 26380, but the container declares 26379 and not 26380
bundle: ensembles/redis-sound.yaml
changes:
- from: "    port 26379"
  to: "    port 26380"
