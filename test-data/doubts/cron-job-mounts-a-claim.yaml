# A CronJob can write to the volume of a member.
# verdict: kafka podReplaced,drain,update unknown
# says: the CronJob nightly also mounts the PVC data-kafka-0, and can change it or keep it on a node
bundle: ensembles/kafka-sound.yaml
adds: |
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: nightly }
  spec:
    schedule: "0 3 * * *"
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: task
              image: busybox:1.37
              command: [sh, -c, "rm -rf /d/logs"]
              volumeMounts: [{ name: d, mountPath: /d }]
            volumes: [{ name: d, persistentVolumeClaim: { claimName: data-kafka-0 } }]
