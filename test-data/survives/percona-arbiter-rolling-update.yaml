# Percona MongoDB with two members, an arbiter and updateStrategy RollingUpdate. Kubernetes rolls the two StatefulSets independently.
# verdict: docs update fails|unknown
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: docs, namespace: data}
spec:
  crVersion: 1.22.0
  image: percona/percona-server-mongodb:8.0
  updateStrategy: RollingUpdate
  unsafeFlags: {replsetSize: true}
  replsets:
    - name: rs0
      size: 2
      arbiter: {enabled: true, size: 1}
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
