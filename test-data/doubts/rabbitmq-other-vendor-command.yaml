# The command is the start script of Bitnami's image, which the official image lacks.
# verdict: rabbitmq all unknown
# says: the command of container "rabbitmq" starts no program of RabbitMQ that Quorate knows
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "        image: rabbitmq:4.1\n"
  to: |2
            image: rabbitmq:4.1
            command: [/opt/bitnami/scripts/rabbitmq/entrypoint.sh, /opt/bitnami/scripts/rabbitmq/run.sh]
