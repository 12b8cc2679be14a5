# TLS is on, but has no certificate.
# verdict: mongodb podReplaced unknown
# says: needs a certificate and an authority
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --tlsMode=preferTLS]"
