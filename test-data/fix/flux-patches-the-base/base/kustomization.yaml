resources: [zk.yaml, pdb.yaml]
