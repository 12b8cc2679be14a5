# The server keeps all of its log.
# verdict: postgres fullRestart unknown
# says: no command archives it
bundle: survives/postgres-claim-is-read-only.yaml
changes:
- from: ", readOnly: true"
  to: ""
- from: "        image: postgres:16\n"
  to: "        image: postgres:16\n        args: [-c, archive_mode=on]\n"
