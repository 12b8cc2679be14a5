# The minimum TLS version is written 1.2 for TLS1.2; etcd refuses its flags.
# verdict: etcd all unknown
# says: Quorate does not know this value of --tls-min-version, which may stop a member
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --tls-min-version=1.2
