apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: store }
spec:
  maxUnavailable: 0
  selector: { matchLabels: { app: store } }
