# Cargo.toml and README.md give the rest of the module's metadata.
contextAwareResources:
- { apiVersion: apps/v1, kind: StatefulSet }
- { apiVersion: policy/v1, kind: PodDisruptionBudget }
- { apiVersion: apps/v1, kind: Deployment }
- { apiVersion: apps/v1, kind: DaemonSet }
- { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler }
- { apiVersion: v1, kind: Pod }
- { apiVersion: v1, kind: ConfigMap }
# With `can_i`, the policy checks whether an account may act for the owner that an object names.
hostCapabilities: [kubernetes/can_i, kubernetes/get_resource, kubernetes/list_resources_all, kubernetes/list_resources_by_namespace]
# Installations set `timeoutEvalSeconds`, which is new in this version.
minimumKubewardenVersion: 1.29.0
# `make generate` writes this part from `TARGETS` and `MUTATES`.
rules:
- apiGroups: [apps]
  apiVersions: [v1]
  resources: [statefulsets]
  operations: [CREATE, UPDATE]
- apiGroups: [apps]
  apiVersions: [v1]
  resources: [statefulsets/scale]
  operations: [UPDATE]
- apiGroups: [policy]
  apiVersions: [v1]
  resources: [poddisruptionbudgets]
  operations: [CREATE, UPDATE, DELETE]
- apiGroups: [apps]
  apiVersions: [v1]
  resources: [deployments]
  operations: [CREATE, UPDATE]
- apiGroups: [autoscaling]
  apiVersions: [v1, v2]
  resources: [horizontalpodautoscalers]
  operations: [CREATE, UPDATE]
mutating: false
annotations:
  io.artifacthub.resources: StatefulSet, PodDisruptionBudget, Deployment, HorizontalPodAutoscaler
# The generated part ends here.
  io.kubewarden.policy.severity: high
  io.kubewarden.policy.category: Reliability
  io.artifacthub.displayName: Pod disruption budget
  io.artifacthub.keywords: quorum, high availability, statefulset, pdb, poddisruptionbudget, drain, eviction, zookeeper, etcd, kafka, mongodb, rabbitmq, galera, redis
