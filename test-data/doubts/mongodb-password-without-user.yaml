# The script of the image stops.
# verdict: mongodb podReplaced unknown
# says: also needs the name of the user
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--repl"
  to: "        env: [{ name: MONGO_INITDB_ROOT_PASSWORD, value: example }]\n        args: [--repl"
