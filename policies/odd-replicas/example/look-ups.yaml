# The lookups for request.json, for kwctl to replay. Written by cargo xtask generate from ../README.md.
- request: |
    !KubernetesListResourceNamespace
    api_version: apps/v1
    field_masks:
    - spec.ordinals
    - spec.replicas
    - spec.selector
    - spec.serviceName
    - spec.template.metadata
    - spec.template.spec.containers.args
    - spec.template.spec.containers.command
    - spec.template.spec.containers.env
    - spec.template.spec.containers.envFrom
    - spec.template.spec.containers.image
    - spec.template.spec.containers.name
    - spec.template.spec.containers.ports
    - spec.template.spec.containers.volumeMounts
    - spec.template.spec.volumes
    - spec.volumeClaimTemplates
    field_selector: null
    kind: StatefulSet
    label_selector: null
    namespace: default
  response:
    payload: |
      {
        "items": []
      }
    type: Success
  type: Exchange
- request: |
    !KubernetesListResourceNamespace
    api_version: autoscaling/v2
    field_masks:
    - spec.maxReplicas
    - spec.minReplicas
    - spec.scaleTargetRef
    field_selector: null
    kind: HorizontalPodAutoscaler
    label_selector: null
    namespace: default
  response:
    payload: |
      {
        "items": []
      }
    type: Success
  type: Exchange
