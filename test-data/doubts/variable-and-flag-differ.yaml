# etcd refuses a variable that a flag hides.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: ETCD_DATA_DIR and --data-dir set the same to different values
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: ETCD_DATA_DIR, value: "/var/lib/etcd/other" }
