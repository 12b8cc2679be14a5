# The seal names no key.
# verdict: vault nodeFails unknown
# says: the seal seems to lack a setting that it needs
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: "    disable_mlock = true\n    seal \"awskms\" { region = \"eu-west-1\" }\n"
