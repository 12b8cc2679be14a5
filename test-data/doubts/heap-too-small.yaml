# The heap has 16m.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: -Xmx is below 64m, in which the server may not start
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "-Xmx512m"
  to: "-Xmx16m"
