# Follows docker/jvm/launch and KafkaDockerWrapper.scala of github.com/apache/kafka.
image: apache/kafka
programs: [java]
jars: true
version: basename /jars/kafka_*.jar .jar
patience: 50
startup: 150
entrypoint: [/etc/kafka/docker/run]
# One partition of each internal topic is enough for one client, and starts faster than 50.
env: { KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: "1", KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: "1", KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: "2000000" }
files:
  /etc/kafka/docker/run: |
    #!/bin/bash -e
    for name in ${!KAFKA_*}; do
      key=${name#KAFKA_}; key=${key,,}
      echo "${key//_/.}=${!name}"
    done | sed "/^listeners=/s|://:|://$ADDRESS:|g" > /server.properties

    java=(/real/java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xverify:none -Dsun.net.inetaddr.ttl=1
      -Dsun.net.inetaddr.negative.ttl=1 -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp '/jars/*')
    # The image always tries to format, and goes on if a directory is already formatted.
    if [[ ! -f ${KAFKA_LOG_DIRS:-/tmp/kafka-logs}/meta.properties && ! -f $KAFKA_METADATA_LOG_DIR/meta.properties ]]; then
      "${java[@]}" kafka.tools.StorageTool format --cluster-id="$CLUSTER_ID" -c /server.properties
    fi
    exec "${java[@]}" kafka.Kafka /server.properties
