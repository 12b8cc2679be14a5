# The script of the image stops.
# verdict: mongodb podReplaced unknown
# says: also needs a password
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--repl"
  to: "        env: [{ name: MONGO_INITDB_ROOT_USERNAME, value: example }]\n        args: [--repl"
