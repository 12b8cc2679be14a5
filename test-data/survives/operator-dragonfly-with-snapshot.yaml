# With a claim and the readiness gate, only the failure of a zone is left.
# verdict: cache nodeFails,podReplaced,drain,update,fullRestart survives
apiVersion: dragonflydb.io/v1alpha1
kind: Dragonfly
metadata: {name: cache}
spec:
  replicas: 2
  enableReplicationReadinessGate: true
  snapshot:
    cron: "*/5 * * * *"
    persistentVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app: cache}}
          topologyKey: kubernetes.io/hostname
