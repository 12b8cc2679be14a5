# The variants of the image have another order.
# verdict: rabbitmq nodeFails unknown
# says: the official image has no such tag
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbitmq:4.1"
  to: "rabbitmq:4.1-alpine-management"
