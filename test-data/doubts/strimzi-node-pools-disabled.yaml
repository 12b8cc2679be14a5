# Node pools are disabled; 0.47 refuses the Kafka.
# verdict: controllers all unknown
# says: an annotation of the Kafka switches node pools off
bundle: survives/strimzi-sound.yaml
changes:
- from: "    strimzi.io/node-pools: enabled\n"
  to: "    strimzi.io/node-pools: disabled\n"
