# Nothing listens on this port.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe uses port 2182, on which the server may not answer it
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "127.0.0.1 2181 | grep imok\"] }\n          periodSeconds: 10\n          timeoutSeconds: 5\n          failure"
  to: "127.0.0.1 2182 | grep imok\"] }\n          periodSeconds: 10\n          timeoutSeconds: 5\n          failure"
