# Only the first fixes are tried alone. The others still name their cause.
expect: deny
settings: { mutate: true, cpu: { requests: optional }, memory: { default: 512Mi } }
findings:
- error missing-limit /spec/containers/0/resources/limits/memory
- error missing-limit /spec/containers/1/resources/limits/memory
- error missing-limit /spec/containers/2/resources/limits/memory
- error missing-limit /spec/containers/3/resources/limits/memory
- error missing-limit /spec/containers/4/resources/limits/memory
- error missing-limit /spec/containers/5/resources/limits/memory
- error missing-limit /spec/containers/6/resources/limits/memory
- error missing-limit /spec/containers/7/resources/limits/memory
- error missing-limit /spec/containers/8/resources/limits/memory
- error missing-limit /spec/containers/9/resources/limits/memory
says:
- 'set its limit to 512Mi'
- 'the heap or cache takes 1024Mi, more than 80% of the 512Mi memory limit of container "jvm"'
---
apiVersion: v1
kind: Pod
metadata: { name: app, namespace: a }
spec:
  containers:
  - { name: c0, image: "example.com/app:1" }
  - { name: c1, image: "example.com/app:1" }
  - { name: c2, image: "example.com/app:1" }
  - { name: c3, image: "example.com/app:1" }
  - { name: c4, image: "example.com/app:1" }
  - { name: c5, image: "example.com/app:1" }
  - { name: c6, image: "example.com/app:1" }
  - { name: c7, image: "example.com/app:1" }
  - { name: c8, image: "example.com/app:1" }
  - { name: jvm, image: "example.com/app:1", args: [-Xmx1g] }
