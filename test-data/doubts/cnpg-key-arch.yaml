# Required anti-affinity by OS; one instance only.
# verdict: pg all unknown
# says: Quorate does not know whether every node has the label kubernetes.io/os
bundle: survives/cnpg-sound.yaml
changes:
- from: "    topologyKey: kubernetes.io/hostname\n"
  to: "    topologyKey: kubernetes.io/os\n"
