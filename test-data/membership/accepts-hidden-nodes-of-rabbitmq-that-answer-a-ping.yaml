# A node answers a ping while it waits for the others.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: rabbitmq }
spec:
  serviceName: rabbitmq
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: rabbitmq } }
  template:
    metadata: { labels: { app: rabbitmq } }
    spec:
      volumes: [{ name: config, configMap: { name: rabbitmq } }]
      containers:
      - name: rabbitmq
        image: "rabbitmq:4.1"
        volumeMounts: [{ name: config, mountPath: /etc/rabbitmq }]
        ports: [{ name: amqp, containerPort: 5672 }]
        env:
        - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
        - { name: K8S_SERVICE_NAME, value: rabbitmq }
        - { name: RABBITMQ_NODENAME, value: "rabbit@$(POD).$(K8S_SERVICE_NAME)" }
        readinessProbe: { exec: { command: [rabbitmq-diagnostics, ping] } }
---
apiVersion: v1
kind: Service
metadata: { name: rabbitmq }
spec:
  clusterIP: None
  selector: { app: rabbitmq }
  ports: [{ name: peer, port: 2380 }]
