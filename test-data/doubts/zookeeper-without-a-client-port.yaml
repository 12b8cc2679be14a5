# No server listens for clients.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: ZOO_SERVERS is written this way
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "3888;2181 server.2"
  to: "3888 server.2"
- from: "3888;2181 server.3"
  to: "3888 server.3"
- from: "3888;2181\""
  to: "3888\""
