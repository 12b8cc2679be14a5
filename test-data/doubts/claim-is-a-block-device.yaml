# A container cannot mount a block device.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: a container cannot mount a PVC for a block device
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      accessModes: [ReadWriteOnce]\n"
  to: |2
          accessModes: [ReadWriteOnce]
          volumeMode: Block
