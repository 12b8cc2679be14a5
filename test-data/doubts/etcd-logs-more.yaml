# The level of the log decides no fact.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: |2
            - etcd
            - --log-level=debug
- from: "        env:\n"
  to: |2
            env:
            - { name: TZ, value: "UTC" }
