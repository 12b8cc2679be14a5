# Raft on a claim, with a node for each member and a budget.
# verdict: vault nodeFails,drain,update,fullRestart survives
apiVersion: vault.banzaicloud.com/v1alpha1
kind: Vault
metadata: {name: vault}
spec:
  size: 3
  podAntiAffinity: kubernetes.io/hostname
  config: {storage: {raft: {path: /vault/file}}}
  volumeClaimTemplates:
    - metadata: {name: raft}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  volumeMounts: [{name: raft, mountPath: /vault/file}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: vault}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {vault_cr: vault}}
