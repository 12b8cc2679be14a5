# After a failover, Sentinel names the master by its IP address.
# verdict: redis podReplaced unknown
# says: knows the servers by addresses
bundle: ensembles/redis-sound.yaml
changes:
- from: " --replica-announce-ip $me"
  to: ""
