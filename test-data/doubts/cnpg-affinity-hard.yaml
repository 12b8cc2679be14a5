# podAntiAffinityType is hard, as in Bitnami charts; the webhook refuses the Cluster.
# verdict: pg all unknown
# says: the operator only prefers different nodes, so members may share one
bundle: survives/cnpg-sound.yaml
changes:
- from: "    podAntiAffinityType: required\n"
  to: "    podAntiAffinityType: hard\n"
