# The Artifact Hub package of policies/membership. Written by `cargo xtask generate`, from the files of that directory and CHANGELOG.md.
version: "0.1.0"
name: membership
displayName: Membership
createdAt: "2026-11-22T00:00:00Z"
description: The members of a quorum find each other, and each has an identity of its own.
logoPath: ../logo.svg
category: database
license: Apache-2.0
homeURL: https://github.com/quorate/quorate
containersImages:
- image: ghcr.io/quorate/quorate/membership:v0.1.0
  name: policy
keywords:
- quorum
- high availability
- statefulset
- headless service
- peer discovery
- leader election
- zookeeper
- etcd
- kafka
- mongodb
- rabbitmq
- galera
- redis
links:
- name: policy
  url: https://github.com/quorate/quorate/releases/download/v0.1.0/membership.wasm
- name: source
  url: https://github.com/quorate/quorate
install: |
  First [set `TOKIO_WORKER_THREADS=1`](https://github.com/quorate/quorate/blob/v0.1.0/docs/install.md#prepare-the-policy-server) on your policy server.
  Without it, some lookups hang until the request times out.

  Then apply this manifest with `kubectl apply -f`.
  It expects the PolicyServer `default`, with the service account `policy-server` in the namespace `kubewarden`.
  Add [the namespaces that the policy server depends on](https://github.com/quorate/quorate/blob/v0.1.0/docs/install.md#exclude-namespaces) to `namespaceSelector`.

  ```yaml
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    labels:
      app.kubernetes.io/component: rbac
      app.kubernetes.io/name: membership-look-ups
      app.kubernetes.io/part-of: quorate
      app.kubernetes.io/version: "0.1.0"
    name: quorate-membership-look-ups
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - get
  - apiGroups:
    - apps
    resources:
    - statefulsets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    labels:
      app.kubernetes.io/component: rbac
      app.kubernetes.io/name: membership-look-ups
      app.kubernetes.io/part-of: quorate
      app.kubernetes.io/version: "0.1.0"
    name: quorate-membership-look-ups
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: quorate-membership-look-ups
  subjects:
  - kind: ServiceAccount
    name: policy-server
    namespace: kubewarden
  ---
  apiVersion: policies.kubewarden.io/v1
  kind: ClusterAdmissionPolicy
  metadata:
    annotations:
      io.kubewarden.policy.category: Reliability
      io.kubewarden.policy.severity: high
    labels:
      app.kubernetes.io/component: policy
      app.kubernetes.io/name: membership
      app.kubernetes.io/part-of: quorate
      app.kubernetes.io/version: "0.1.0"
    name: quorate-membership
  spec:
    backgroundAudit: true
    contextAwareResources:
    - apiVersion: apps/v1
      kind: StatefulSet
    - apiVersion: v1
      kind: ConfigMap
    - apiVersion: v1
      kind: Pod
    - apiVersion: v1
      kind: Service
    failurePolicy: Ignore
    matchConditions:
    - expression: "!(request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller'])"
      name: no-garbage-collection
    - expression: request.operation == 'CREATE' || !has(oldObject.metadata.deletionTimestamp)
      name: no-object-in-deletion
    - expression: request.operation != 'UPDATE' || request.kind.kind != 'Pod' || object.spec != oldObject.spec
      name: no-pod-metadata
    - expression: "!(request.userInfo.username in ['statefulset-controller', 'replicaset-controller', 'deployment-controller', 'daemon-set-controller', 'job-controller', 'cronjob-controller', 'replication-controller'].map(name, 'system:serviceaccount:kube-system:' + name))"
      name: no-workload-controllers
    mode: monitor
    module: registry://ghcr.io/quorate/quorate/membership:v0.1.0
    mutating: false
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - kubewarden
    policyServer: default
    rules:
    - apiGroups:
      - apps
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - statefulsets
    - apiGroups:
      - apps
      apiVersions:
      - v1
      operations:
      - UPDATE
      resources:
      - statefulsets/scale
    - apiGroups:
      - apps
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - deployments
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - pods
    settings: {}
    timeoutEvalSeconds: 10
    timeoutSeconds: 10
  ```

  The policy starts in `monitor` mode, and only logs what it would deny.
  To deny requests, [set `mode: protect` and `failurePolicy: Fail`](https://github.com/quorate/quorate/blob/v0.1.0/docs/protect.md).
  For [the strict preset](https://github.com/quorate/quorate/blob/v0.1.0/docs/settings.md#the-strict-preset), also add `preset: strict` to `settings`.

  Prefer this manifest to the output of `kwctl scaffold manifest`, which has no time limit for lookups and does not exclude `kube-system`.
  To install all policies of Quorate together, [use the Helm chart](https://github.com/quorate/quorate/blob/v0.1.0/docs/install.md).

  To inspect the policy before you install it:

  ```console
  kwctl pull registry://ghcr.io/quorate/quorate/membership:v0.1.0
  kwctl inspect registry://ghcr.io/quorate/quorate/membership:v0.1.0
  ```
containsSecurityUpdates: false
changes:
- description: "`membership` reports members that cannot find each other, that have a wrong name or address, or that nothing starts again. It also reports controllers that elect no leader."
prerelease: true
maintainers:
- email: maintainers@quorate.dev
  name: The Quorate maintainers
provider:
  name: Quorate
recommendations:
- url: https://artifacthub.io/packages/helm/kubewarden/admission-controller
annotations:
  kubewarden/contextAwareResources: |
    - apiVersion: apps/v1
      kind: StatefulSet
    - apiVersion: v1
      kind: ConfigMap
    - apiVersion: v1
      kind: Pod
    - apiVersion: v1
      kind: Service
  kubewarden/mutation: "false"
  kubewarden/questions-ui: |
    # The form in which Rancher asks for the settings. Written by cargo xtask generate.
    questions:
    - variable: preset
      label: Preset
      description: The set of defaults. strict requires an odd count, a PodDisruptionBudget, anti-affinity, non-root, probes and limits of every StatefulSet, also if Quorate does not know its image. Settings that you set yourself take precedence.
      group: Shared settings
      type: enum
      default: default
      options:
      - default
      - strict
    - variable: scope
      label: Scope
      description: The workloads to check. stateful checks only StatefulSets and the systems that Quorate recognises, as quorate check does by default. all also checks other workloads and Jobs.
      group: Shared settings
      type: enum
      default: all
      options:
      - all
      - stateful
    - variable: action
      label: Action
      description: The effect of an error. deny denies the request. warn accepts it with a warning, and the audit still fails.
      group: Shared settings
      type: enum
      default: deny
      options:
      - deny
      - warn
    - variable: message
      label: Message
      description: Your own last line for each denial, such as where to ask for help.
      group: Shared settings
      type: string
      required: false
    - variable: onUpdate
      label: On update
      description: The errors for which an update is denied. ratchet denies only errors that the update adds or makes worse; older ones are warnings. enforce denies all of them, except in fields that Kubernetes does not let anybody change.
      group: Shared settings
      type: enum
      default: ratchet
      options:
      - ratchet
      - enforce
    - variable: newErrors
      label: New errors
      description: The effect of an error that is new in this release of Quorate. warn accepts the request with a warning, so that an upgrade denies nothing that was accepted before. deny treats it like other errors, and so does the next release.
      group: Shared settings
      type: enum
      default: warn
      options:
      - warn
      - deny
    - variable: ownedObjects
      label: Owned objects
      description: The treatment of objects that a controller creates. warn turns errors into warnings that name the owner. enforce checks them like other objects. ignore does not check them.
      group: Shared settings
      type: enum
      default: warn
      options:
      - warn
      - enforce
      - ignore
    - variable: operators
      label: Operators
      description: Patterns for the user names of operators, such as system:serviceaccount:kafka:strimzi-cluster-operator. The policy treats all their objects as owned, whatever the owner references are.
      group: Shared settings
      type: array[
      default: []
    - variable: fixedOrder
      label: Tools with a fixed order
      description: Patterns for the user names of tools that apply workloads before their PodDisruptionBudgets and stop at the first error, as Flux does. If an object that they apply later can correct an error, the error only warns.
      group: Shared settings
      type: array[
      default:
      - system:serviceaccount:flux-system:kustomize-controller
    - variable: exempt
      label: Exempt
      description: Objects and containers that the policy does not check. In a pattern, * matches any text.
      group: Exempt
      type: map[
      hide_input: true
      subquestions:
      - variable: exempt.namespaces
        label: Namespaces
        description: Patterns for namespaces whose objects are not checked.
        type: array[
        default: []
      - variable: exempt.names
        label: Names
        description: Patterns for the names of objects that are not checked.
        type: array[
        default: []
      - variable: exempt.labels
        label: Labels
        description: A label selector for objects that are not checked.
        type: map[
        hide_input: true
        subquestions:
        - variable: exempt.labels.matchLabels
          label: Match labels
          description: The labels, all of which must match.
          type: map[
      - variable: exempt.containers
        label: Containers
        description: Patterns for the names of containers that are not checked, such as injected sidecars.
        type: array[
        default: []
      - variable: exempt.images
        label: Images
        description: Patterns for the images of containers that are not checked.
        type: array[
        default: []
      - variable: exempt.users
        label: Users
        description: Patterns for the names of users whose requests are not checked.
        type: array[
        default: []
      - variable: exempt.annotation
        label: By annotation
        description: "Lets an object exempt itself with the annotation quorate.dev/exempt-POLICY: reason. The policy then answers with a warning that holds the reason."
        type: boolean
        default: false
    - variable: unknown
      label: Unknown systems
      description: The treatment of StatefulSets that Quorate does not recognise. none treats their pods as pods that do not vote, majority as members that do.
      group: Shared settings
      type: enum
      default: none
      options:
      - none
      - majority
    - variable: declarations
      label: Declarations
      description: The effect of the annotation quorate.dev/quorum on a StatefulSet. ignore disregards it.
      group: Shared settings
      type: enum
      default: trust
      options:
      - trust
      - ignore
    - variable: systems
      label: Systems
      description: Systems that the catalogue does not know, or knows differently. A StatefulSet belongs to the first system of which an image or the selector matches.
      group: Shared settings
      type: sequence[
      default: []
      sequence_questions:
      - variable: model
        label: Model
        description: majority if the members vote, none if they do not.
        type: enum
        default: majority
        options:
        - majority
        - none
      - variable: images
        label: Images
        description: Patterns for images, one of which a container must have.
        type: array[
        default: []
      - variable: selector
        label: Selector
        description: A label selector for the labels of the StatefulSet.
        type: map[
        hide_input: true
        subquestions:
        - variable: selector.matchLabels
          label: Match labels
          description: The labels, all of which must match.
          type: map[
    - variable: lookUps
      label: Lookups
      description: The objects that a policy lists to check another one. namespace lists those of its namespace. cluster lists those of all namespaces, so that the policy server keeps one connection for each kind, and not one for each kind and namespace.
      group: Shared settings
      type: enum
      default: namespace
      options:
      - namespace
      - cluster
  kubewarden/resources: StatefulSet, Deployment, Pod
  kubewarden/rules: |
    - apiGroups:
      - apps
      apiVersions:
      - v1
      resources:
      - statefulsets
      operations:
      - CREATE
      - UPDATE
    - apiGroups:
      - apps
      apiVersions:
      - v1
      resources:
      - statefulsets/scale
      operations:
      - UPDATE
    - apiGroups:
      - apps
      apiVersions:
      - v1
      resources:
      - deployments
      operations:
      - CREATE
      - UPDATE
    - apiGroups:
      - ""
      apiVersions:
      - v1
      resources:
      - pods
      operations:
      - CREATE
      - UPDATE
digest: sha256:f710e464c4ba3700a3e1e7fd5f215b840694e74b923d20155569685814e1a737
