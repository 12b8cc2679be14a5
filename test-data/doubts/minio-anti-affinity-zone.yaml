# One pod for each zone: three of six are scheduled.
# verdict: minio all unknown
# says: the members need 6 values of topology.kubernetes.io/zone, and most clusters have 3
bundle: survives/minio-sound.yaml
changes:
- from: "          - topologyKey: kubernetes.io/hostname\n"
  to: "          - topologyKey: topology.kubernetes.io/zone\n"
