# retry_join has bare pod names, which resolve only to the pod itself; three servers never meet.
# verdict: consul all unknown
# says: retry_join has the name consul-0, but a pod is known only together with its Service consul
bundle: survives/consul-sound.yaml
changes:
- from: "    retry_join = [\"consul-0.consul\", \"consul-1.consul\", \"consul-2.consul\"]\n"
  to: "    retry_join = [\"consul-0\", \"consul-1\", \"consul-2\"]\n"
