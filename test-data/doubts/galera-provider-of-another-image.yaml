# The path is that of the RPM packages.
# verdict: galera podReplaced unknown
# says: does not name the library
bundle: ensembles/galera-sound.yaml
changes:
- from: "/usr/lib/libg"
  to: "/usr/lib64/galera/libg"
