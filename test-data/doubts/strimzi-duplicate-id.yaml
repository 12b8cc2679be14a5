# Two JBOD volumes with the same id.
# verdict: brokers all unknown
# says: two volumes have the same id, or both have kraftMetadata
bundle: survives/strimzi-sound.yaml
changes:
- from: "    - { id: 0, type: persistent-claim, size: 100Gi, deleteClaim: false }\n"
  to: |2
        - { id: 0, type: persistent-claim, size: 100Gi, deleteClaim: false }
        - { id: 0, type: persistent-claim, size: 200Gi, deleteClaim: false }
