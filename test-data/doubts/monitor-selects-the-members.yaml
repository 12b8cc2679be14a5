# A monitor only reads metrics.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  metadata: { name: etcd }
  spec:
    selector:
      matchLabels: { app.kubernetes.io/name: etcd }
