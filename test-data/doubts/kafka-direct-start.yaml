# kafka-server-start.sh is run directly with the stock file: the environment is not applied and storage is never formatted.
# verdict: kafka all unknown
# says: the command skips the start script of the image, which reads KAFKA_CONTROLLER_QUORUM_VOTERS
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        image: apache/kafka:4.1.0\n"
  to: |2
            image: apache/kafka:4.1.0
            command: [/opt/kafka/bin/kafka-server-start.sh, /opt/kafka/config/server.properties]
