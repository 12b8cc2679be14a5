# An init container sets vm.max_map_count without privileges, as user 1000; it fails for ever.
# verdict: elasticsearch all unknown
# says: container "sysctl" runs sysctl, which needs a privileged root user
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "      securityContext: { runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - name: sysctl
            image: busybox:1.37
            command: [sysctl, -w, vm.max_map_count=262144]
