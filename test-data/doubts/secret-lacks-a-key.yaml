# The kubelet starts no pod.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: the Secret rabbitmq lacks the key erlang-cookie, without which no pod starts
bundle: ensembles/rabbitmq-sound.yaml
adds: |
  apiVersion: v1
  kind: Secret
  metadata: { name: rabbitmq }
  stringData: { cookie: example }
