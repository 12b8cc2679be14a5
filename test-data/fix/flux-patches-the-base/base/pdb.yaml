apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk
spec:
  minAvailable: 3
  selector:
    matchLabels: {app: zk}
