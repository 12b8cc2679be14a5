# The synchronous method is written quorum; the CRD knows any and first and refuses the Cluster.
# verdict: pg all unknown
# says: Quorate does not know this value of spec.postgresql.synchronous.method, which may stop a member
bundle: survives/cnpg-sound.yaml
changes:
- from: "      method: any\n"
  to: "      method: quorum\n"
