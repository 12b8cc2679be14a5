# The operator gives its servers the label that the term selects.
# verdict: shop nodeFails survives
# no finding: term-selects-nothing
apiVersion: mysql.oracle.com/v2
kind: InnoDBCluster
metadata: {name: shop}
spec:
  secretName: shop
  instances: 3
  podSpec:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {app.kubernetes.io/instance: mysql-innodbcluster-shop-mysql-server}}
            topologyKey: kubernetes.io/hostname
