# max_message_size 16 is meant as MB but is bytes; all real messages are refused.
# verdict: mq all unknown
# says: Quorate does not know this value of max_message_size, which may stop a member
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "      default_queue_type = quorum\n"
  to: |2
          default_queue_type = quorum
          max_message_size = 16
