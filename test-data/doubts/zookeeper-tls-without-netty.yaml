# Only Netty can open this port.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the server exits: its default listener has no TLS
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_CFG_EXTRA, value: \"secureClientPort=2281\" }\n"
