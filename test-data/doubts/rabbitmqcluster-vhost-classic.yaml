# A Vhost whose default queue type is classic.
# verdict: mq nodeFails,zoneFails unknown
# says: with this value of defaultQueueType in the Vhost orders, messages may be lost or refused
bundle: survives/rabbitmqcluster-sound.yaml
adds: |
  apiVersion: rabbitmq.com/v1beta1
  kind: Vhost
  metadata: { name: orders }
  spec: { rabbitmqClusterReference: { name: mq }, name: orders, defaultQueueType: classic }
