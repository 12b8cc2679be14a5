# Nobody has time to enter the keys.
# verdict: vault podReplaced,drain,update unknown
# says: the livenessProbe of container "vault" fails while a new pod waits to be unsealed
bundle: ensembles/vault-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            livenessProbe:
              httpGet: { path: "/v1/sys/health?standbyok=true", port: api }
            ports:
