# The replicas cannot log in.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: requirepass is set
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        requirepass example
