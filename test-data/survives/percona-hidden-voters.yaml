# Three members and three hidden ones. The operator takes the vote from only one hidden member.
# says: 6 members, 4 must run
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: docs, namespace: data}
spec:
  crVersion: 1.22.0
  replsets:
    - name: rs0
      size: 3
      hidden: {enabled: true, size: 3}
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
