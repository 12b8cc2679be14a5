# Three instances on different nodes.
# verdict: shop nodeFails,drain,update,fullRestart survives
apiVersion: pgv2.percona.com/v2
kind: PerconaPGCluster
metadata: {name: shop}
spec:
  postgresVersion: 17
  backups: {enabled: false}
  instances:
    - name: main
      replicas: 3
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {app.kubernetes.io/instance: shop}}
              topologyKey: kubernetes.io/hostname
