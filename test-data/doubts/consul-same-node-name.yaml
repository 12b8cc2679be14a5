# All servers have one name; joins are rejected as conflicts.
# verdict: consul all unknown
# says: -node may be the same in all pods
bundle: survives/consul-sound.yaml
changes:
- from: "        - -node=$(POD_NAME)\n"
  to: "        - -node=consul-server\n"
