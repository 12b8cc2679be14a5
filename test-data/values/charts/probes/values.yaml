policy: Parallel
livenessProbe: { enabled: true }
customLivenessProbe: {}
