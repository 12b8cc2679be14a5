# -dev is left in from a local trial: the agent refuses it with bootstrap_expect.
# verdict: consul all fails|unknown
# says: Quorate does not know this value of -dev, which may stop a member
bundle: survives/consul-sound.yaml
changes:
- from: "        - agent\n"
  to: |2
            - agent
            - -dev
