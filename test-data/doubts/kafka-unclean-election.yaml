# A broker without the latest writes can become the leader.
# verdict: kafka nodeFails unknown
# says: KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE is on
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE, value: "true" }
