# The retention decides no fact.
# verdict: kafka nodeFails,podReplaced,drain,update survives
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: KAFKA_LOG_RETENTION_HOURS, value: "72" }
            - { name: KAFKA_NUM_PARTITIONS, value: "6" }
            - { name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false" }
