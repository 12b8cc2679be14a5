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
