# Each member advertises the address of its pod, but etcd stores the names from the list of members. This does no harm.
system: etcd
bundle: ensembles/etcd-sound.yaml
changes:
- from: "peer-urls=http://$(POD_NAME).etcd:2380"
  to: "peer-urls=http://$(POD_IP):2380"
- from: "        env:\n"
  to: "        env:\n        - name: POD_IP\n          valueFrom: { fieldRef: { fieldPath: status.podIP } }\n"
