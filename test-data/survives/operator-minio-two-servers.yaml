# Each of two servers has half of the drives, and a write needs more.
# verdict: objects nodeFails,drain fails
# no finding: too-few-members
apiVersion: minio.min.io/v2
kind: Tenant
metadata: {name: objects}
spec:
  pools:
    - name: main
      servers: 2
      volumesPerServer: 2
      volumeClaimTemplate:
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {v1.min.io/tenant: objects}}
              topologyKey: kubernetes.io/hostname
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: objects}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {v1.min.io/tenant: objects}}
