# The file is projected as vault.conf; the directory loader reads only .hcl and .json.
# verdict: vault all unknown
# says: vault.hcl is mounted as vault.conf, which the server may not read
bundle: ensembles/vault-sound.yaml
changes:
- from: "      - { name: config, configMap: { name: vault } }\n"
  to: "      - { name: config, configMap: { name: vault, items: [{ key: vault.hcl, path: vault.conf }] } }\n"
