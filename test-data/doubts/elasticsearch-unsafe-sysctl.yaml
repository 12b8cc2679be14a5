# vm.max_map_count is not namespaced; the pods are rejected.
# verdict: elasticsearch all unknown
# says: the kubelet refuses the sysctl vm.max_map_count, unless its node allows it
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "      securityContext: { runAsUser: 1000, fsGroup: 1000 }\n"
  to: "      securityContext: {runAsUser: 1000, fsGroup: 1000, sysctls: [{name: vm.max_map_count, value: '262144'}]}\n"
