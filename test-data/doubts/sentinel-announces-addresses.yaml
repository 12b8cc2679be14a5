# The script compares a name with an address.
# verdict: redis podReplaced unknown
# says: still keeps and reports addresses
bundle: ensembles/redis-sound.yaml
changes:
- from: "    sentinel announce-hostnames yes\n"
  to: ""
