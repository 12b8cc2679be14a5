# A LimitRange gives a default CPU limit of 250m, under the request of 500m; the pods are invalid.
# verdict: controllers all unknown
# says: the LimitRange defaults gives the server a limit for cpu below its request
bundle: survives/strimzi-sound.yaml
adds: |
  apiVersion: v1
  kind: LimitRange
  metadata: { name: defaults }
  spec:
    limits:
    - type: Container
      default: { cpu: 250m }
