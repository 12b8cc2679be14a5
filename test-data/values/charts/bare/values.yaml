affinity: {}
