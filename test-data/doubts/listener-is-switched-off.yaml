# No node listens for clients.
# verdict: rabbitmq nodeFails,podReplaced,drain,update unknown
# says: listeners.tcp closes a port that clients or probes may need
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "rabbit@rabbitmq-2.rabbitmq\n"
  to: |2
    rabbit@rabbitmq-2.rabbitmq
        listeners.tcp = none
