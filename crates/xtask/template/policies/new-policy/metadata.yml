# Cargo.toml and README.md give the rest of the module's metadata.
# `make generate` writes this part from `TARGETS` and `MUTATES`.
rules:
- apiGroups: [apps]
  apiVersions: [v1]
  resources: [statefulsets]
  operations: [CREATE, UPDATE]
mutating: false
annotations:
  io.artifacthub.resources: StatefulSet
# The generated part ends here.
  io.kubewarden.policy.severity: medium
  io.kubewarden.policy.category: Reliability
  io.artifacthub.displayName: New policy
  io.artifacthub.keywords: availability, statefulset
