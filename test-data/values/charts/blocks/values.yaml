affinity: ""
podDisruptionBudget:
  enabled: false
  minAvailable: "1"
