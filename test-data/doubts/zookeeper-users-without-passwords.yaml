# The start script compares the two lists.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the image needs as many passwords
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper:3.9.3"
  to: "bitnami/zookeeper:3.9.3"
- from: "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"
  to: "export ZOO_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /entrypoint.sh /run.sh"
- from: "server.1=zookeeper-0.zookeeper:2888:3888;2181 server.2=zookeeper-1.zookeeper:2888:3888;2181 server.3=zookeeper-2.zookeeper:2888:3888;2181"
  to: "zookeeper-0.zookeeper:2888:3888 zookeeper-1.zookeeper:2888:3888 zookeeper-2.zookeeper:2888:3888"
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_ENABLE_AUTH, value: \"yes\" }\n        - { name: ZOO_SERVER_USERS, value: \"app\" }\n"
