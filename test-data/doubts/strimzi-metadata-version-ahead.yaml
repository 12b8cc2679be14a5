# metadataVersion is newer than Kafka.
# verdict: controllers all unknown
# says: the metadataVersion of the Kafka is later than its version
bundle: survives/strimzi-sound.yaml
changes:
- from: "    version: 4.0.0\n"
  to: |2
        version: 4.0.0
        metadataVersion: 4.1-IV1
