# A log tailer is put in the override's initContainers without restartPolicy Always: no broker starts.
# verdict: mq all unknown
# says: Quorate does not know the setting spec.override.statefulSet.spec.template.spec.initContainers.command, which may stop a member
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "            containers: []\n"
  to: |2
                containers: []
                initContainers:
                - name: logs
                  image: busybox:1.37
                  command: [tail, -F, /var/log/rabbitmq/rabbit.log]
