# Members cannot show certificates without TLS.
# verdict: mongodb podReplaced unknown
# says: need TLS between them
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --clusterAuthMode=x509]"
