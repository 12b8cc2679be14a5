# Liveness moved to a metrics listener bound to loopback; the kubelet kills all members again and again.
# verdict: etcd all unknown
# says: the livenessProbe uses port 2381, on which the server may not answer it
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --listen-metrics-urls=http://127.0.0.1:2381
- from: "          httpGet: { path: /livez, port: client }\n"
  to: "          httpGet: { path: /livez, port: 2381 }\n"
