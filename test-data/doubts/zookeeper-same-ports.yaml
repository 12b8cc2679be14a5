# Quorum and election use the same port, which is refused.
# verdict: zookeeper all unknown
# says: ZOO_SERVERS gives a member the same port twice
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        - { name: ZOO_SERVERS, value: \"server.1=zookeeper-0.zookeeper:2888:3888;2181 server.2=zookeeper-1.zookeeper:2888:3888;2181 server.3=zookeeper-2.zookeeper:2888:3888;2181\" }\n"
  to: "        - { name: ZOO_SERVERS, value: \"server.1=zookeeper-0.zookeeper:2888:2888;2181 server.2=zookeeper-1.zookeeper:2888:2888;2181 server.3=zookeeper-2.zookeeper:2888:2888;2181\" }\n"
