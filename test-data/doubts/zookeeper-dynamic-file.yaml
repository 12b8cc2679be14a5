# Another file has the members.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know the setting dynamicConfigFile
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: ZOO_CFG_EXTRA, value: "dynamicConfigFile=/tmp/zoo.dynamic" }
