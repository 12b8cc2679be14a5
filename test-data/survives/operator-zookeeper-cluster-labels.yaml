# The pods get spec.labels, and the term selects one of them.
# verdict: zk nodeFails survives
# no finding: term-selects-nothing
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
spec:
  labels: {team: search}
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {team: search}}
            topologyKey: kubernetes.io/hostname
