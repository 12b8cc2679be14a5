# Without a list of members, each server founds a cluster of its own.
system: etcd
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380\n"
  to: ""
