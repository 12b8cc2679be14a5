# The server uses TLS, and the probes do not.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --listen-client-urls uses port 2379 with TLS, and --advertise-client-urls without
bundle: ensembles/etcd-sound.yaml
changes:
- from: "--listen-client-urls=http:"
  to: "--listen-client-urls=https:"
- from: "        - etcd\n"
  to: |2
            - etcd
            - --auto-tls
