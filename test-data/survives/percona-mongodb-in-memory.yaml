# The storage engine is inMemory; the volumes hold no documents.
# verdict: docs fullRestart fails|unknown
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: docs, namespace: data}
spec:
  crVersion: 1.22.0
  image: percona/percona-server-mongodb:8.0
  replsets:
    - name: rs0
      size: 3
      storage: {engine: inMemory}
      configuration: |
        security:
          enableEncryption: false
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
