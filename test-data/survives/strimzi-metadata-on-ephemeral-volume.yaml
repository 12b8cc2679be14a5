# A JBOD pool of controllers whose KRaft metadata log is on the ephemeral volume.
# verdict: nodes fullRestart fails|unknown
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, namespace: data, labels: {strimzi.io/cluster: events}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: ephemeral, kraftMetadata: shared}
      - {id: 1, type: persistent-claim, size: 100Gi}
  template:
    pod:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {strimzi.io/name: events-kafka}}
              topologyKey: kubernetes.io/hostname
