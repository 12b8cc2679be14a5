# No pool has the controller role.
# verdict: controllers all unknown
# says: no node pool of the Kafka in the input has controllers
bundle: survives/strimzi-sound.yaml
changes:
- from: "  roles: [controller]\n"
  to: "  roles: [broker]\n"
