# Huge pages are requested without a limit; the pods are invalid.
# verdict: nats all unknown
# says: the API server refuses a request for hugepages-2Mi without an equal limit
bundle: ensembles/nats-sound.yaml
changes:
- from: "          requests: { cpu: 500m, memory: 1Gi }\n"
  to: "          requests: { hugepages-2Mi: 256Mi, cpu: 500m, memory: 1Gi }\n"
