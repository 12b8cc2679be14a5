# KAFKA_OPTS loads a JMX exporter jar from an emptyDir that nothing fills; the JVM exits.
# verdict: kafka all unknown
# says: Quorate does not know this value of -javaagent, which may stop a member
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: KAFKA_OPTS, value: "-javaagent:/jmx/exporter.jar=9404:/jmx/kafka.yml" }
- from: "        - { name: data, mountPath: /var/lib/kafka/data }\n"
  to: |2
            - { name: data, mountPath: /var/lib/kafka/data }
            - { name: jmx, mountPath: /jmx }
          volumes:
          - { name: jmx, emptyDir: {} }
