# The Secret has what the pod needs.
# verdict: rabbitmq nodeFails,podReplaced,drain,update survives
bundle: ensembles/rabbitmq-sound.yaml
adds: |
  apiVersion: v1
  kind: Secret
  metadata: { name: rabbitmq }
  stringData: { erlang-cookie: example }
