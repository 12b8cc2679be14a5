# The servers remove a member while its pod is replaced.
# verdict: vault podReplaced,drain,update unknown
# says: the Job setup runs `vault operator raft autopilot`
bundle: ensembles/vault-sound.yaml
adds: |
  apiVersion: batch/v1
  kind: Job
  metadata: { name: setup }
  spec:
    template:
      spec:
        restartPolicy: Never
        containers:
        - name: task
          image: hashicorp/vault:1.21.1
          command: [sh, -c, "vault operator raft autopilot set-config -address=http://vault:8200 -cleanup-dead-servers=true -dead-server-last-contact-threshold=1m -min-quorum=3"]
