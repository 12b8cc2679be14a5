# Two members here and three voting members at other sites: five voters.
# verdict: docs nodeFails,drain,update survives|unknown
# no finding: too-few-members
# says: members at other sites vote
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: docs, namespace: data}
spec:
  crVersion: 1.22.0
  unsafeFlags: {replsetSize: true}
  replsets:
    - name: rs0
      size: 2
      expose: {enabled: true}
      externalNodes:
        - {host: a.site-b.example, votes: 1, priority: 1}
        - {host: b.site-b.example, votes: 1, priority: 1}
        - {host: c.site-c.example, votes: 1, priority: 1}
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
