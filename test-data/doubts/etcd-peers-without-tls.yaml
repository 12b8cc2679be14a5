# The server expects TLS, and its peers send none.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --listen-peer-urls uses port 2380 with TLS, and --initial-advertise-peer-urls without
bundle: ensembles/etcd-sound.yaml
changes:
- from: "--listen-peer-urls=http:"
  to: "--listen-peer-urls=https:"
- from: "        - etcd\n"
  to: |2
            - etcd
            - --peer-auto-tls
