# The log goes to /var/log/etcd/etcd.log, a folder that neither the image nor a volume has; etcd exits.
# verdict: etcd all unknown
# says: --log-outputs names a place in no volume, to which the server may be unable to write
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - --name=$(POD_NAME)\n"
  to: |2
            - --name=$(POD_NAME)
            - --log-outputs=/var/log/etcd/etcd.log
