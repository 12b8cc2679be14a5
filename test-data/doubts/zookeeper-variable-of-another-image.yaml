# The official image ignores the variables of Confluent.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the servers run alone: this image does not read that variable
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "ZOO_SERVERS, value: \"server.1=zookeeper-0.zookeeper:2888:3888;2181 server.2=zookeeper-1.zookeeper:2888:3888;2181 server.3=zookeeper-2.zookeeper:2888:3888;2181"
  to: "ZOOKEEPER_SERVERS, value: \"zookeeper-0.zookeeper:2888:3888;zookeeper-1.zookeeper:2888:3888;zookeeper-2.zookeeper:2888:3888"
