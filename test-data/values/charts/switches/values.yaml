proxy:
  podAntiAffinityPreset: soft
  pdb: { create: false }
server:
  members: 3
  podAntiAffinityPreset: soft
  affinity: {}
  topologySpreadConstraints: []
  pdb: { create: false }
  readinessProbe: { enabled: true }
  persistence: { enabled: true }
