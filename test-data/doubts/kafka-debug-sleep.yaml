# A debugging command was left in; Kafka does not run.
# verdict: kafka all unknown
# says: the command of container "kafka" starts no program of Apache Kafka, KRaft controllers that Quorate knows
bundle: ensembles/kafka-sound.yaml
changes:
- from: "      - name: kafka\n"
  to: |2
          - name: kafka
            command: [sleep, infinity]
