# Redis does not know this directive.
# verdict: redis podReplaced unknown
# says: only Valkey has that name
bundle: ensembles/redis-sound.yaml
changes:
- from: "    sentinel failover-timeout main 10000\n"
  to: "    sentinel failover-timeout main 10000\n    sentinel primary-reboot-down-after-period main 0\n"
