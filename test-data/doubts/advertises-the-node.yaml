# Nothing listens on the address of the node.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: --wsrep-node-address has the address of the node, on which the pod has no port
bundle: ensembles/galera-sound.yaml
changes:
- from: "address=$POD_NAME.galera"
  to: "address=$NODE_IP"
- from: "        env:\n"
  to: |2
            env:
            - name: NODE_IP
              valueFrom: { fieldRef: { fieldPath: status.hostIP } }
