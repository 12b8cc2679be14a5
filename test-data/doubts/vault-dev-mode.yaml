# The command is dropped, so the image's default runs: server -dev, in memory.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: without arguments, the image starts a server for development, which keeps its data in memory
bundle: ensembles/vault-sound.yaml
changes:
- from: "        command: [vault, server, -config=/vault/config]\n"
  to: ''
