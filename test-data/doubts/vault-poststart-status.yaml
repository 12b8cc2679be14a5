# Vault status exits with an error on a new or sealed server; a failed postStart kills the container.
# verdict: vault all unknown
# says: the postStart hook runs `vault status -address=http://127.0.0.1:8200`, and Quorate does not know the effect
bundle: ensembles/vault-sound.yaml
changes:
- from: "          httpGet: { path: \"/v1/sys/health?standbyok=true\", port: api }\n"
  to: |2
              httpGet: { path: "/v1/sys/health?standbyok=true", port: api }
            lifecycle:
              postStart:
                exec: { command: [sh, -c, "sleep 5; vault status -address=http://127.0.0.1:8200"] }
