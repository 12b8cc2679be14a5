# Command replaced by args; the entrypoint adds /vault/config itself, the listener is loaded twice and the port is taken.
# verdict: vault all unknown
# says: a script runs `server -config=/vault/config/vault.hcl`, so the server reads that file twice, because the start script of the
bundle: ensembles/vault-sound.yaml
changes:
- from: "        command: [vault, server, -config=/vault/config]\n"
  to: "        args: [server, -config=/vault/config/vault.hcl]\n"
