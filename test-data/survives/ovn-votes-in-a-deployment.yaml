# The databases of OVN belong to their nodes, so a Deployment on host paths is their normal form.
# verdict: ovn-central nodeFails unknown|survives
# says: OVN databases
# no finding: bare-member
apiVersion: apps/v1
kind: Deployment
metadata: { name: ovn-central, namespace: kube-system }
spec:
  replicas: 3
  strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
  selector: { matchLabels: { app: ovn-central } }
  template:
    metadata: { labels: { app: ovn-central } }
    spec:
      hostNetwork: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { app: ovn-central } }
      containers:
      - name: ovn-central
        image: kubeovn/kube-ovn:v1.14.0
        command: [/kube-ovn/start-db.sh]
        env: [{ name: NODE_IPS, value: "192.0.2.1,192.0.2.2,192.0.2.3" }]
        volumeMounts: [{ name: data, mountPath: /etc/ovn }]
      volumes: [{ name: data, hostPath: { path: /etc/origin/ovn } }]
