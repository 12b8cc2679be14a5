# The budget is meant for the set, so the advice is to correct it, and not to create another one.
# verdict: zk drain fails
# says: set spec.selector to
# finding: error budget-selects-nothing
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  replicas: 3
  serviceName: zk
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: zk }
  template:
    metadata:
      labels: { app: zk }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app: zk }
      securityContext: { runAsNonRoot: true, runAsUser: 1000 }
      containers:
      - name: zk
        image: zookeeper:3.9
        readinessProbe:
          tcpSocket: { port: 2181 }
        resources:
          requests: { cpu: 500m, memory: 2Gi }
          limits: { memory: 2Gi }
        volumeMounts:
        - { name: data, mountPath: /data }
        - { name: data, mountPath: /datalog, subPath: log }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: keeper }
