# Only a volume with the name of the data volume replaces the emptyDir.
# verdict: main fullRestart fails|unknown
# says: the data of each member is deleted with its pod
apiVersion: operator.victoriametrics.com/v1beta1
kind: VMSingle
metadata: {name: main}
spec:
  volumes:
    - {name: keys, secret: {secretName: keys}}
