# No server starts the first election.
# verdict: consul nodeFails unknown
# says: Quorate sees no bootstrap_expect, without which new servers elect no leader
bundle: survives/consul-sound.yaml
changes:
- from: "    bootstrap_expect = 3\n"
  to: ""
