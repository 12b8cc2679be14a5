# 3.4 cannot read the port after the semicolon.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the server exits: before 3.5, the list of servers has no port for clients
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper:3.9.3"
  to: "zookeeper:3.4.14"
