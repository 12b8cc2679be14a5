# All three pods are needed for a majority of five.
# verdict: zookeeper nodeFails unknown
# says: ZOO_SERVERS has the name zookeeper-3.zookeeper, but there is no such pod
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper-2.zookeeper:2888:3888;2181\""
  to: "zookeeper-2.zookeeper:2888:3888;2181 server.4=zookeeper-3.zookeeper:2888:3888;2181 server.5=zookeeper-4.zookeeper:2888:3888;2181\""
