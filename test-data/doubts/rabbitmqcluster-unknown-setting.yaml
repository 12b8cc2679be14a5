# additionalConfig has the Erlang spelling pause-minority; the node refuses its settings.
# verdict: mq all unknown
# says: Quorate does not know this value of cluster_partition_handling, which may stop a member
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "      cluster_partition_handling = pause_minority\n"
  to: "      cluster_partition_handling = pause-minority\n"
