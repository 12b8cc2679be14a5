# The list has the form for Bitnami's image.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the official image needs entries of the form server.1=host:2888:3888;2181
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "server.1=zookeeper-0.zookeeper:2888:3888;2181 server.2=zookeeper-1.zookeeper:2888:3888;2181 server.3=zookeeper-2.zookeeper:2888:3888;2181"
  to: "zookeeper-0.zookeeper:2888:3888 zookeeper-1.zookeeper:2888:3888 zookeeper-2.zookeeper:2888:3888"
