# The image splits the list at spaces.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: ZOO_SERVERS is written this way
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "2181 server.2"
  to: "2181,server.2"
- from: "2181 server.3"
  to: "2181,server.3"
