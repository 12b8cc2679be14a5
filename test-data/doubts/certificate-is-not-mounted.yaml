# The file does not exist.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --peer-cert-file names a file that is in no volume
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --peer-cert-file=/tls/tls.crt
