# The namespace is meshed with an allow-nothing policy.
# verdict: rabbitmq all unknown
# says: Quorate does not read the AuthorizationPolicy rabbitmq, which is about the members
bundle: ensembles/rabbitmq-sound.yaml
adds: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: default, labels: {istio-injection: enabled}}
  ---
  apiVersion: security.istio.io/v1
  kind: AuthorizationPolicy
  metadata: {name: rabbitmq}
  spec: {}
