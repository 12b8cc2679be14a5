# Three members and an arbiter without unsafeFlags. Since crVersion 1.16 the operator stops with an error; it no longer drops the arbiter.
# finding: error operator-refuses
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: docs, namespace: data}
spec:
  crVersion: 1.22.0
  image: percona/percona-server-mongodb:8.0
  replsets:
    - name: rs0
      size: 3
      arbiter: {enabled: true, size: 1}
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
