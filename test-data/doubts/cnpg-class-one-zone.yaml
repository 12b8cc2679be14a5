# The WAL class makes volumes in one zone only.
# verdict: pg zoneFails fails
# says: the StorageClass fast creates volumes only in the zone eu-west-1a, so all their pods run there
bundle: survives/cnpg-sound.yaml
changes:
- from: "  instances: 3\n"
  to: |2
      instances: 3
      walStorage: {size: 5Gi, storageClass: fast}
adds: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
  allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [eu-west-1a]}]}]
