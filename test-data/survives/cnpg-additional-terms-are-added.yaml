# additionalPodAntiAffinity is appended to the operator's required term; it does not replace it.
# no finding: term-selects-nothing
# verdict: shop nodeFails survives
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: shop, namespace: data}
spec:
  instances: 3
  storage: {size: 10Gi}
  affinity:
    podAntiAffinityType: required
    additionalPodAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app: batch}}
          topologyKey: kubernetes.io/hostname
