# Volume servers do not vote, so their number may be even.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: blobs, namespace: data}
spec:
  serviceName: blobs
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: blobs}}
  template:
    metadata: {labels: {app: blobs}}
    spec:
      containers:
      - name: main
        image: chrislusf/seaweedfs:4.31
        args: [volume, -dir=/data, "-master=head-0.head:9333"]
        readinessProbe: {tcpSocket: {port: 8080}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
