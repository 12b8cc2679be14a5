# The operator accepts only a few topology keys, and silently uses the host name for any other, since 1.16 also for the old zone label.
# verdict: docs zoneFails fails|unknown
# verdict: docs nodeFails survives
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: docs, namespace: data}
spec:
  crVersion: 1.22.0
  image: percona/percona-server-mongodb:8.0
  replsets:
    - name: rs0
      size: 3
      affinity: {antiAffinityTopologyKey: failure-domain.beta.kubernetes.io/zone}
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
