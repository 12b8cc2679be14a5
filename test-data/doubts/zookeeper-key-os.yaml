# anti-affinity by operating system allows one pod on all Linux nodes.
# verdict: zookeeper all unknown
# says: Quorate does not know whether every node has the label kubernetes.io/os
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "          - topologyKey: kubernetes.io/hostname\n"
  to: "          - topologyKey: kubernetes.io/os\n"
