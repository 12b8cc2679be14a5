# Mongod binds the pod's address only; the probes ask localhost, and liveness kills all members again and again.
# verdict: mongodb all unknown
# says: with --bind_ip, the server does not listen on loopback, where the readinessProbe may ask it
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: |2
            args: [--replSet=rs0, "--bind_ip=$(POD_IP)"]
            env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
