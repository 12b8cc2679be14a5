# The server asks each client for a certificate.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --client-cert-auth is on
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --client-cert-auth
