# A deletion asks no budget.
# verdict: etcd podReplaced,drain,update unknown
# says: the CronJob nightly runs `kubectl delete pod -l`
bundle: ensembles/etcd-sound.yaml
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
              image: example.com/kubectl:1
              command: [sh, -c, "kubectl delete pod -l app.kubernetes.io/name=etcd"]
