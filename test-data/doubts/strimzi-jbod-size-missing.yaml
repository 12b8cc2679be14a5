# The brokers' persistent-claim volume loses its size, which is mandatory; no broker is made.
# verdict: brokers all unknown
# says: a volume lacks its id or its size
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { id: 0, type: persistent-claim, size: 100Gi, deleteClaim: false }\n"
  to: "    - { id: 0, type: persistent-claim, deleteClaim: false }\n"
