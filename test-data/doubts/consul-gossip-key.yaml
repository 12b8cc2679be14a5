# The gossip key is a placeholder that is no base64; the agent exits.
# verdict: consul all unknown
# says: Quorate does not know this value of encrypt, which may stop a member
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: |2
        server = true
        encrypt = "<GOSSIP_KEY>"
