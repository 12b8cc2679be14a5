# Nodes with different cookies refuse each other.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: RABBITMQ_ERLANG_COOKIE differs between the pods
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "valueFrom: { secretKeyRef: { name: rabbitmq, key: erlang-cookie } }"
  to: "valueFrom: { fieldRef: { fieldPath: metadata.uid } }"
