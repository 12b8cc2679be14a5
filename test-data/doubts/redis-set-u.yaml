# Set -u is added; $master is unset at its first use and the script exits.
# verdict: redis all unknown
# says: the command of container "redis" tests a variable that may be unset, which ends a script with set -u
bundle: ensembles/redis-sound.yaml
changes:
- from: "  redis.sh: |\n"
  to: |2
      redis.sh: |
        set -u
