# A monitor reads its store when it starts, although the catalogue does not know the directory.
expect: accept
findings:
- warning short-startup /spec/template/spec/containers/0/startupProbe
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: x, namespace: a }
spec:
  selector: { matchLabels: { app: x } }
  template:
    metadata: { labels: { app: x } }
    spec:
      containers:
      - name: mon
        image: quay.io/ceph/ceph:v19
        command: [ceph-mon]
        ports: [{ name: mon, containerPort: 3300 }]
        readinessProbe: { tcpSocket: { port: mon } }
        livenessProbe: { tcpSocket: { port: mon }, periodSeconds: 15, failureThreshold: 5 }
        startupProbe: { tcpSocket: { port: mon }, periodSeconds: 10, failureThreshold: 3 }
