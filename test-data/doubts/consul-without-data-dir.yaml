# The command bypasses the script that names the data directory.
# verdict: consul nodeFails unknown
# says: the server needs a data directory, and Quorate sees none
bundle: survives/consul-sound.yaml
changes:
- from: "    data_dir = \"/consul/data\"\n"
  to: ""
