# The grep for safe_to_bootstrap loses its value and matches 0 too; each restarted member starts a cluster of its own.
# verdict: galera podReplaced,drain,update unknown
# says: the command of container "galera" looks for safe_to_bootstrap without its value, so each member may found a cluster
bundle: ensembles/galera-sound.yaml
changes:
- from: "    if grep -q 'safe_to_bootstrap: 1' $state 2>/dev/null; then\n"
  to: "    if grep -q safe_to_bootstrap $state 2>/dev/null; then\n"
