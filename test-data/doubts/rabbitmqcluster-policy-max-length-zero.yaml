# A Policy with max-length 0, meant as unlimited, drops every message.
# verdict: mq all unknown
# says: with this value of max-length in the Policy orders, messages may be lost or refused
bundle: survives/rabbitmqcluster-sound.yaml
adds: |
  apiVersion: rabbitmq.com/v1beta1
  kind: Policy
  metadata: { name: orders }
  spec: { rabbitmqClusterReference: { name: mq }, name: limits, pattern: '.*', applyTo: queues, definition: { max-length: 0 } }
