# Both the CRD and the operator refuse an envConfig that runs a command.
# verdict: queue all fails
# finding: error operator-refuses
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: queue
spec:
  replicas: 3
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app.kubernetes.io/name: queue}}
          topologyKey: kubernetes.io/hostname
  rabbitmq:
    envConfig: NODE_IP_ADDRESS=$(hostname -i)
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: queue}}
