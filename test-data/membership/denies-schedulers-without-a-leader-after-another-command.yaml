# The first command decides nothing.
expect: deny
findings:
- error no-leader-election /spec/template/spec/containers/0/command/2
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "example.com/scheduler:1"
        command: [sh, -c, 'cd /app && exec kube-scheduler --leader-elect=false']
