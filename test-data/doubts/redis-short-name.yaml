# The script's own name loses the Service suffix and never equals the master's; redis-0 follows itself and there is no master.
# verdict: redis all unknown
# says: --replica-announce-ip has the name POD, but a pod is known only together with its Service redis
bundle: ensembles/redis-sound.yaml
changes:
- from: "    me=$(hostname).redis\n"
  to: "    me=$(hostname)\n"
