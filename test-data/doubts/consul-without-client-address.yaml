# No other pod reaches the API.
# verdict: consul nodeFails unknown
# says: Quorate sees no client_addr, without which the API listens only on loopback
bundle: survives/consul-sound.yaml
changes:
- from: "    client_addr = \"0.0.0.0\"\n"
  to: ""
