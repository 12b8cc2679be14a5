# Only the low watermark is raised, above the high one; the node refuses.
# verdict: elasticsearch all unknown
# says: Quorate does not know this value of cluster.routing.allocation.disk.watermark.low, which may stop a member
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: cluster.routing.allocation.disk.watermark.low, value: "93%" }
