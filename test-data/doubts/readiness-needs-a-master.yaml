# The master has no link to a master.
# verdict: redis drain,update unknown
# says: the readinessProbe of container "redis" looks for an answer that not every member may give
bundle: ensembles/redis-sound.yaml
changes:
- from: "redis-cli ping | grep PONG"
  to: "\"redis-cli info replication | grep master_link_status:up\""
