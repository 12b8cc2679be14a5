# Sentinel cannot promote a replica.
# verdict: redis nodeFails unknown
# says: Quorate does not know this value of rename-command
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        rename-command SLAVEOF ""
