# Two instance sets are one cluster. Neither has a budget, so a drain can evict both.
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata: {name: shop}
spec:
  postgresVersion: 17
  instances:
    - name: one
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {postgres-operator.crunchydata.com/cluster: shop}}
              topologyKey: kubernetes.io/hostname
    - name: two
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {postgres-operator.crunchydata.com/cluster: shop}}
              topologyKey: kubernetes.io/hostname
