# Go knows MiB, but not Mi.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: GOMEMLIMIT has a unit with which no Go program starts
bundle: ensembles/nats-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: GOMEMLIMIT, value: 900Mi }\n"
