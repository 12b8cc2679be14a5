# Members with Consul do not vote. The operator refuses several members with a bucket.
apiVersion: vault.banzaicloud.com/v1alpha1
kind: Vault
metadata: {name: vault}
spec:
  size: 2
  podAntiAffinity: kubernetes.io/hostname
  config: {storage: {consul: {address: "consul:8500"}}}
---
apiVersion: vault.banzaicloud.com/v1alpha1
kind: Vault
metadata: {name: bucket}
spec:
  size: 2
  config: {storage: {s3: {bucket: vault}}}
