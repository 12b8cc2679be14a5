# The write-ahead log is deleted with the pod.
# verdict: etcd podReplaced,drain,update unknown
# says: /var/lib/etcd/data/member/wal is a part of /var/lib/etcd/data, but is deleted with the pod
bundle: ensembles/etcd-sound.yaml
changes:
- from: "{ name: data, mountPath: /var/lib/etcd }"
  to: "{ name: data, mountPath: /var/lib/etcd }\n        - { name: tmp, mountPath: /var/lib/etcd/data/member/wal }\n      volumes: [{ name: tmp, emptyDir: {} }]"
