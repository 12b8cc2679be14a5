# The image is swapped, and the mounts stay.
# verdict: rabbitmq nodeFails unknown
# says: the image of Bitnami does not read the files in /etc/rabbitmq
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbitmq:4.1"
  to: "bitnami/rabbitmq:4.1"
