# The other pods may be on fewer than three nodes.
# verdict: etcd nodeFails unknown
# says: members run only beside other pods, whose places the manifests do not show
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      affinity:\n"
  to: |2
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app: api } }
