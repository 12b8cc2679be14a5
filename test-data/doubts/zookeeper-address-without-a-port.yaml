# A port in the list of servers does not count.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the server also needs clientPort
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_CFG_EXTRA, value: \"clientPortAddress=0.0.0.0\" }\n"
