# A pause before the stop changes nothing.
# verdict: nats nodeFails,podReplaced,drain,update survives
bundle: ensembles/nats-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            lifecycle:
              preStop:
                exec: { command: [sh, -c, "sleep 5"] }
            ports:
