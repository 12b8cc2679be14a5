resources: [zk.yaml]
