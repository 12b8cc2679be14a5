# The quorum queues are beside the volume.
# verdict: rabbitmq podReplaced,drain,update unknown
# says: RABBITMQ_QUORUM_DIR names a folder that is deleted with the pod
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: RABBITMQ_QUORUM_DIR, value: "/tmp/quorum" }
