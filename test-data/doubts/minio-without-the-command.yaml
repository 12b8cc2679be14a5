# The addresses alone are no command.
# verdict: minio nodeFails,drain,update unknown
# says: the program exits: it needs the command server
bundle: survives/minio-sound.yaml
changes:
- from: "        - server\n"
  to: ""
