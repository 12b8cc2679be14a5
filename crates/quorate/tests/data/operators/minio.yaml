# Four servers are usual, but the operator creates no budget and no anti-affinity.
apiVersion: minio.min.io/v2
kind: Tenant
metadata: {name: objects}
spec:
  pools:
    - name: main
      servers: 4
      volumesPerServer: 4
      volumeClaimTemplate:
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
