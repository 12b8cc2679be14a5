# A backup changes nothing.
# verdict: etcd nodeFails,podReplaced,drain,update survives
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
              image: quay.io/coreos/etcd:v3.6.4
              command: [sh, -c, "etcdctl --endpoints=etcd:2379 snapshot save /tmp/db"]
