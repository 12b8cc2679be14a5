# The data lies in a folder that is named by the UID of the pod, so each new pod starts empty.
# verdict: vault podReplaced unknown|fails
apiVersion: v1
kind: Service
metadata:
  name: vault
  labels: { app.kubernetes.io/name: vault }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: vault }
  ports:
  - { name: api, port: 8200 }
  - { name: cluster, port: 8201 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vault
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: vault }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: vault
data:
  vault.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "[::]:8200"
      cluster_address = "[::]:8201"
      tls_disable = 1
    }
    storage "raft" {
      path = "/vault/data"
      retry_join { leader_api_addr = "http://vault-0.vault:8200" }
      retry_join { leader_api_addr = "http://vault-1.vault:8200" }
      retry_join { leader_api_addr = "http://vault-2.vault:8200" }
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vault
  labels: { app.kubernetes.io/name: vault }
spec:
  replicas: 3
  serviceName: vault
  podManagementPolicy: Parallel
  # A new server is sealed. You decide when the next one is replaced.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels: { app.kubernetes.io/name: vault }
  template:
    metadata:
      labels: { app.kubernetes.io/name: vault }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: vault }
      securityContext: { runAsNonRoot: true, runAsUser: 100, fsGroup: 1000 }
      containers:
      - name: vault
        image: hashicorp/vault:1.21.1
        ports:
        - { name: api, containerPort: 8200 }
        - { name: cluster, containerPort: 8201 }
        command: [vault, server, -config=/vault/config]
        env:
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        - name: POD_UID
          valueFrom: { fieldRef: { fieldPath: metadata.uid } }
        - { name: VAULT_RAFT_NODE_ID, value: $(POD_NAME) }
        - { name: VAULT_API_ADDR, value: "http://$(POD_NAME).vault:8200" }
        - { name: VAULT_CLUSTER_ADDR, value: "https://$(POD_NAME).vault:8201" }
        readinessProbe:
          httpGet: { path: "/v1/sys/health?standbyok=true", port: api }
        resources:
          requests: { cpu: 500m, memory: 1Gi }
          limits: { memory: 1Gi }
        volumeMounts:
        - { name: data, mountPath: /vault/data, subPathExpr: $(POD_UID) }
        - { name: config, mountPath: /vault/config }
      volumes:
      - { name: config, configMap: { name: vault } }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
