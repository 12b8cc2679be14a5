# The free disk limit of 25GB exceeds the 20Gi volume; the alarm blocks all publishers.
# verdict: mq all unknown
# says: disk_free_limit.absolute leaves no room in the volume
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "      default_queue_type = quorum\n"
  to: |2
          default_queue_type = quorum
          disk_free_limit.absolute = 25GB
