# The brokers' request is raised above their limit; the pods are refused.
# verdict: brokers all unknown
# says: the request for memory is above its limit, so the API server may refuse the pods
bundle: survives/strimzi-sound.yaml
changes:
- from: "    requests: { cpu: 500m, memory: 4Gi }\n"
  to: "    requests: { cpu: 500m, memory: 8Gi }\n"
