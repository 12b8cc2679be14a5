# A JMX agent is named whose jar nothing provides; the JVM exits.
# verdict: kafka all unknown
# says: -javaagent names a file that is in no volume
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: KAFKA_HEAP_OPTS, value: \"-Xms1g -Xmx1g\" }\n"
  to: |2
            - { name: KAFKA_HEAP_OPTS, value: "-Xms1g -Xmx1g" }
            - { name: KAFKA_OPTS, value: "-javaagent:/opt/jmx-exporter/jmx_prometheus_javaagent.jar=9404:/opt/jmx-exporter/kafka.yml" }
