# The brokers' memory is written 4096m, which is four bytes; no broker starts.
# verdict: brokers all unknown
# says: Quorate does not know this value of spec.resources.limits.memory, which may stop a member
bundle: survives/strimzi-sound.yaml
changes:
- from: |2
        requests: { cpu: 500m, memory: 4Gi }
        limits: { memory: 4Gi }
  to: |2
        requests: { cpu: 500m, memory: 4096m }
        limits: { memory: 4096m }
