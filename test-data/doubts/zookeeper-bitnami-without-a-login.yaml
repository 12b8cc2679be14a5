# The start script asks for one of two variables.
# verdict: zookeeper nodeFails,drain,update unknown
# says: Bitnami's image exits unless a variable says whether clients must log in
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper:3.9.3"
  to: "bitnami/zookeeper:3.9.3"
- from: "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"
  to: "export ZOO_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /entrypoint.sh /run.sh"
- from: "server.1=zookeeper-0.zookeeper:2888:3888;2181 server.2=zookeeper-1.zookeeper:2888:3888;2181 server.3=zookeeper-2.zookeeper:2888:3888;2181"
  to: "zookeeper-0.zookeeper:2888:3888 zookeeper-1.zookeeper:2888:3888 zookeeper-2.zookeeper:2888:3888"
