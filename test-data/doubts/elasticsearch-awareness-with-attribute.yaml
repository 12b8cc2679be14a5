# Each node has the attribute.
# verdict: elasticsearch nodeFails survives
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: cluster.routing.allocation.awareness.attributes, value: \"k8s_node\" }\n"
- from: "        env:\n"
  to: "        env:\n        - name: node.attr.k8s_node\n          valueFrom: { fieldRef: { fieldPath: spec.nodeName } }\n"
