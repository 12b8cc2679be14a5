# An internal topic has one replica.
# verdict: kafka nodeFails unknown
# says: Quorate does not know this value of KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR, value: "1" }
