# A follower has no time to catch up.
# verdict: zookeeper podReplaced,drain,update unknown
# says: Quorate does not know this value of ZOO_INIT_LIMIT
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: ZOO_INIT_LIMIT, value: "0" }
