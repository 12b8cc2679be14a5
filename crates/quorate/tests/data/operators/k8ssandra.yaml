# The second datacenter removes the anti-affinity.
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: shop}
spec:
  cassandra:
    serverVersion: 4.1.5
    datacenters:
      - {metadata: {name: dc1}, size: 3}
      - {metadata: {name: dc2}, size: 3, softPodAntiAffinity: true}
