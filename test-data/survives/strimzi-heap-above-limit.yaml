# The user, not the operator, sets a heap of 4 GB in a container of 2 GiB.
# finding: error heap-without-room
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, namespace: data, labels: {strimzi.io/cluster: events}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 100Gi}
  resources: {limits: {memory: 2Gi}}
  jvmOptions: {-Xms: 4g, -Xmx: 4g}
  template:
    pod:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {strimzi.io/name: events-kafka}}
              topologyKey: kubernetes.io/hostname
