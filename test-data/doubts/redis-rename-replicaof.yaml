# SLAVEOF and REPLICAOF are denied to the default user, which Sentinel uses; no failover.
# verdict: redis nodeFails unknown
# says: Quorate does not know this value of user, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        user default on nopass ~* &* +@all -slaveof -replicaof
