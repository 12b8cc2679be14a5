# All members stop each night.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the annotation downscaler/uptime lets a controller stop all members
bundle: ensembles/etcd-sound.yaml
changes:
- from: "kind: StatefulSet\nmetadata:\n"
  to: |2
    kind: StatefulSet
    metadata:
      annotations: { downscaler/uptime: Mon-Fri 07:00-19:00 UTC }
