# The hook sends a request.
# verdict: vault podReplaced,drain,update unknown
# says: the postStart hook sends a request
bundle: ensembles/vault-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            lifecycle:
              postStart:
                httpGet: { path: /v1/sys/seal, port: 8200 }
            ports:
