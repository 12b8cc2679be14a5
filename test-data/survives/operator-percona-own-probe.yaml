# The probe of the user replaces that of the operator.
# verdict: shop update unknown
# says: spec.replsets[0].readinessProbe.exec
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata: {name: shop}
spec:
  replsets:
    - name: rs0
      size: 3
      volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 1Gi}}}}
      readinessProbe: {exec: {command: ["true"]}}
