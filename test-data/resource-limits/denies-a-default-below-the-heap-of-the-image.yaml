# The denial names the heap, which the manifest does not show.
expect: deny
settings: { mutate: true, cpu: { defaultRequest: 250m }, memory: { default: 512Mi } }
findings:
- error missing-request /spec/template/spec/containers/0/resources/requests/cpu
- error missing-limit /spec/template/spec/containers/0/resources/limits/memory
says:
- 'the policy''s defaults do not fit: with them, the default heap of the image takes 1000Mi, more than 80% of the 512Mi memory limit'
- 'needs a memory limit of 1250Mi'
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: app, namespace: a }
spec:
  replicas: 3
  serviceName: app
  selector: { matchLabels: { app: app } }
  template:
    metadata: { labels: { app: app } }
    spec:
      containers:
      - { name: zookeeper, image: "zookeeper:3.9" }
