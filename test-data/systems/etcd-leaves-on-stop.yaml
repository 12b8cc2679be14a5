# A hook removes the member, and nothing adds it again.
system: etcd
bundle: ensembles/etcd-sound.yaml
setting: etcd/fault/leaves-on-stop
changes:
- from: "        readinessProbe:"
  to: "        lifecycle:\n          preStop:\n            exec:\n              command: [sh, -c, 'etcdctl member remove $(etcdctl member list | grep $POD_NAME | cut -d, -f1)']\n        readinessProbe:"
