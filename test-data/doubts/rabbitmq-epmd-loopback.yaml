# Epmd is restricted to loopback as a scanner advises: no node can look up another, and no cluster forms.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: ERL_EPMD_ADDRESS has only a loopback address, which no other pod reaches
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: ERL_EPMD_ADDRESS, value: "127.0.0.1" }
