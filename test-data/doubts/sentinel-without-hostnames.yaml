# Sentinel refuses the name of the master.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: sentinel monitor is written this way
bundle: ensembles/redis-sound.yaml
changes:
- from: "    sentinel resolve-hostnames yes\n"
  to: ""
