resources: [../../base]
namePrefix: prod-
labels:
- { pairs: { stage: prod }, includeSelectors: true }
