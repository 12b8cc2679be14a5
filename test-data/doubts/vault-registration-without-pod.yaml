# The registration in Kubernetes knows neither the namespace nor the pod.
# verdict: vault nodeFails unknown
# says: the server may not start without the namespace and the name of its pod
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: "    disable_mlock = true\n    service_registration \"kubernetes\" {}\n"
