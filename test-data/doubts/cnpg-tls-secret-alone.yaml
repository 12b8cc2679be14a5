# serverTLSSecret without serverCASecret is refused.
# verdict: pg all unknown
# says: spec.certificates.serverTLSSecret needs spec.certificates.serverCASecret, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "spec:\n"
  to: |
    spec:
      certificates: { serverTLSSecret: pg-tls }
