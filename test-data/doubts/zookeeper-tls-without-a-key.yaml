# The servers have no certificates.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the servers need a key store and a trust store
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_CFG_EXTRA, value: \"sslQuorum=true\" }\n"
