# The cipher suite is given by its OpenSSL name, which etcd does not know; it exits.
# verdict: etcd all unknown
# says: Quorate does not know this value of --cipher-suites, which may stop a member
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - --listen-client-urls=http://0.0.0.0:2379\n"
  to: |2
            - --listen-client-urls=http://0.0.0.0:2379
            - --cipher-suites=ECDHE-RSA-AES128-GCM-SHA256
