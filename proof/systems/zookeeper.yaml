# Follows the Dockerfile and docker-entrypoint.sh of github.com/31z4/zookeeper-docker, 3.9.4.
image: zookeeper
programs: [java]
jars: true
version: basename /jars/zookeeper-[0-9]*.jar .jar
patience: 20
env: { ZOO_DATA_DIR: /data, ZOO_DATA_LOG_DIR: /datalog }
files:
  /docker-entrypoint.sh: |
    #!/bin/sh -e
    mkdir -p /conf "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR"
    test -f "$ZOO_DATA_DIR/myid" || echo "${ZOO_MY_ID:-1}" > "$ZOO_DATA_DIR/myid"
    # Each server listens for clients under its own name, not on all addresses.
    printf '%s\n' "dataDir=$ZOO_DATA_DIR" "dataLogDir=$ZOO_DATA_LOG_DIR" tickTime=2000 initLimit=5 syncLimit=2 \
      admin.enableServer=false "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST" $ZOO_SERVERS $ZOO_CFG_EXTRA |
      sed -E 's/=([^:]*)(:.*);2181$/=\1\2;\1:2181/' > /conf/zoo.cfg
    exec "$@"
  /image/zkServer.sh: |
    #!/bin/sh
    exec /real/java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xverify:none -Dsun.net.inetaddr.ttl=1 \
      -Dsun.net.inetaddr.negative.ttl=1 -Dzookeeper.jmx.log4j.disable=true -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
      -cp '/jars/*' org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo.cfg
