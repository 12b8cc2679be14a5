resources: [../../base]
patches: [{ path: budget.yaml }]
