# The operator never updates its budget, so the advice says to delete it.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
spec:
  maxUnavailableReplicas: 2
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {app: zk}}
            topologyKey: kubernetes.io/hostname
