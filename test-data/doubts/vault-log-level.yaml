# Log level verbose is unknown; the server exits.
# verdict: vault all unknown
# says: Quorate does not know this value of -log-level, which may stop a member
bundle: ensembles/vault-sound.yaml
changes:
- from: "        command: [vault, server, -config=/vault/config]\n"
  to: "        command: [vault, server, -config=/vault/config, -log-level=verbose]\n"
