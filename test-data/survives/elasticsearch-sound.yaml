# Three Elasticsearch nodes with all roles in three zones. Indices have the default of one replica.
# verdict: elasticsearch all survives
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: elasticsearch }
  ports:
  - { name: http, port: 9200 }
  - { name: transport, port: 9300 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: elasticsearch
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: elasticsearch }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: elasticsearch
spec:
  replicas: 3
  serviceName: elasticsearch
  podManagementPolicy: Parallel
  minReadySeconds: 120
  selector:
    matchLabels: { app.kubernetes.io/name: elasticsearch }
  template:
    metadata:
      labels: { app.kubernetes.io/name: elasticsearch }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: elasticsearch }
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        minDomains: 3
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: { app.kubernetes.io/name: elasticsearch }
      terminationGracePeriodSeconds: 120
      securityContext: { runAsUser: 1000, fsGroup: 1000 }
      containers:
      - name: elasticsearch
        image: docker.elastic.co/elasticsearch/elasticsearch:8.17.4
        ports:
        - { name: http, containerPort: 9200 }
        - { name: transport, containerPort: 9300 }
        env:
        - name: node.name
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        - { name: cluster.name, value: search }
        - { name: network.host, value: 0.0.0.0 }
        - { name: discovery.seed_hosts, value: "elasticsearch-0.elasticsearch,elasticsearch-1.elasticsearch,elasticsearch-2.elasticsearch" }
        - { name: cluster.initial_master_nodes, value: "elasticsearch-0,elasticsearch-1,elasticsearch-2" }
        - { name: node.store.allow_mmap, value: "false" }
        - { name: xpack.security.enabled, value: "false" }
        - { name: ES_JAVA_OPTS, value: "-Xms2g -Xmx2g" }
        readinessProbe:
          httpGet: { path: "/_cluster/health?local=true", port: http }
          timeoutSeconds: 5
        resources:
          requests: { cpu: "1", memory: 4Gi }
          limits: { memory: 4Gi }
        volumeMounts:
        - { name: data, mountPath: /usr/share/elasticsearch/data }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
