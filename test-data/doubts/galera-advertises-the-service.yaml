# All members advertise the same address.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: --wsrep-node-address is the same for all members
bundle: ensembles/galera-sound.yaml
changes:
- from: "address=$POD_NAME.galera"
  to: "address=galera"
