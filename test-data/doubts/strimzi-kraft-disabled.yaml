# The kraft annotation says disabled; 0.47 has no ZooKeeper mode and refuses the Kafka.
# verdict: controllers all unknown
# says: the Kafka has neither KRaft nor a ZooKeeper
bundle: survives/strimzi-sound.yaml
changes:
- from: "    strimzi.io/kraft: enabled\n"
  to: "    strimzi.io/kraft: disabled\n"
