# Nothing creates the user.
# verdict: galera podReplaced unknown
# says: can log in and make a backup
bundle: ensembles/galera-sound.yaml
changes:
- from: "auth=root:"
  to: "auth=backup:"
