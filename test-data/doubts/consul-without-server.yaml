# The agents are clients, which refuse bootstrap_expect.
# verdict: consul nodeFails unknown
# says: Quorate sees nothing that makes the agents servers
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: ""
