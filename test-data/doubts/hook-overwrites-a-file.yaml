# The hook empties a file with data.
# verdict: etcd podReplaced,drain,update unknown
# says: container "etcd" writes to /var/lib/etcd/data/member/snap/db, and can change the data in /var/lib/etcd/data
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            lifecycle:
              preStop:
                exec: { command: [sh, -c, ": > /var/lib/etcd/data/member/snap/db"] }
            ports:
