# TLS is on, but has no certificate.
# verdict: postgres fullRestart unknown
# says: needs a certificate and its key
bundle: survives/postgres-claim-is-read-only.yaml
changes:
- from: ", readOnly: true"
  to: ""
- from: "        image: postgres:16\n"
  to: "        image: postgres:16\n        args: [-c, ssl=on]\n"
