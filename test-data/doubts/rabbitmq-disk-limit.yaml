# The free disk limit is 10GiB on a 10Gi claim; the alarm never clears and publishers are blocked.
# verdict: rabbitmq all unknown
# says: disk_free_limit.absolute does not fit the claim of a member
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "  10-cluster.conf: |\n"
  to: |2
      10-cluster.conf: |
        disk_free_limit.absolute = 10GiB
