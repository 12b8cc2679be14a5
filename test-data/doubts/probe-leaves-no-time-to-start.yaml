# The kubelet kills a member after two seconds.
# verdict: etcd podReplaced,drain,update unknown
# says: the livenessProbe of container "etcd" leaves a new pod less than 20 seconds to start
bundle: ensembles/etcd-sound.yaml
changes:
- from: "failureThreshold: 8"
  to: "failureThreshold: 1\n          periodSeconds: 2"
