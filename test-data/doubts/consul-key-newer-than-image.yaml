# Version 1.8 does not know ui_config.
# verdict: consul nodeFails unknown
# says: this version may refuse a key that it does not know
bundle: survives/consul-sound.yaml
changes:
- from: "hashicorp/consul:1.21.4"
  to: "hashicorp/consul:1.8.4"
- from: "    server = true\n"
  to: "    server = true\n    ui_config { enabled = true }\n"
