# The address of a member differs from its entry in the list.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --initial-advertise-peer-urls has port 2379, which --initial-cluster does not have
bundle: ensembles/etcd-sound.yaml
changes:
- from: "peer-urls=http://$(POD_NAME).etcd:2380"
  to: "peer-urls=http://$(POD_NAME).etcd:2379"
