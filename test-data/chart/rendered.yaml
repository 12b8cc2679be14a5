---
# Source: search/templates/ensemble.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: search
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: search
      app.kubernetes.io/instance: search
---
# Source: search/templates/ensemble.yaml
apiVersion: v1
kind: Service
metadata:
  name: search
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: search
    app.kubernetes.io/instance: search
  ports:
  - name: http
    port: 9200
  - name: transport
    port: 9300
---
# Source: search/templates/ensemble.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
  labels:
    app.kubernetes.io/name: search
    app.kubernetes.io/instance: search
spec:
  replicas: 3
  serviceName: search
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: search
      app.kubernetes.io/instance: search
  template:
    metadata:
      labels:
        app.kubernetes.io/name: search
        app.kubernetes.io/instance: search
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: search
                app.kubernetes.io/instance: search
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
      initContainers:
      - name: plugins
        image: docker.elastic.co/elasticsearch/elasticsearch:8.5.1
        command: [bin/elasticsearch-plugin, install, --batch, analysis-icu]
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
      containers:
      - name: elasticsearch
        image: docker.elastic.co/elasticsearch/elasticsearch:8.5.1
        env:
        - name: discovery.seed_hosts
          value: search
        - name: ES_JAVA_OPTS
          value: -Xms1g -Xmx1g
        ports:
        - name: http
          containerPort: 9200
        - name: transport
          containerPort: 9300
        readinessProbe:
          httpGet:
            path: /_cluster/health?local=true
            port: http
        livenessProbe:
          tcpSocket:
            port: transport
          failureThreshold: 6
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
        volumeMounts:
        - name: data
          mountPath: /usr/share/elasticsearch/data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
