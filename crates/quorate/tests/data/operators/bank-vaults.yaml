# The members vote with Raft. The claim is not mounted, and nothing keeps them apart.
apiVersion: vault.banzaicloud.com/v1alpha1
kind: Vault
metadata: {name: vault}
spec:
  size: 3
  config: {storage: {raft: {path: /vault/file}}}
  volumeClaimTemplates:
    - metadata: {name: raft}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
