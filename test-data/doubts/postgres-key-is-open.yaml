# Every user can read the key.
# verdict: postgres fullRestart unknown
# says: refuses the key
bundle: survives/postgres-claim-is-read-only.yaml
changes:
- from: ", readOnly: true"
  to: ""
- from: "        image: postgres:16\n"
  to: "        image: postgres:16\n        args: [-c, ssl=on, -c, ssl_cert_file=/more/tls.crt, -c, ssl_key_file=/more/tls.key]\n"
- from: "      volumes:\n"
  to: "      volumes:\n      - {name: more, secret: {secretName: tls}}\n"
- from: "        volumeMounts:\n"
  to: "        volumeMounts:\n        - {name: more, mountPath: /more}\n"
