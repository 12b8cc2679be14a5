# The server advertises the name of its pod.
# verdict: consul nodeFails unknown
# says: the server may get a name where it needs an IP address
bundle: survives/consul-sound.yaml
changes:
- from: "-advertise=$(POD_IP)"
  to: "-advertise=$(POD_NAME)"
