# The probe and the scripts use the old port.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: the setting port opens port 26380, but the container declares others, such as 26379
bundle: ensembles/redis-sound.yaml
changes:
- from: "    port 26379"
  to: "    port 26380"
