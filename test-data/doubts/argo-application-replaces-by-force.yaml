# Each sync deletes the StatefulSet.
# verdict: etcd update unknown
# says: the Application etcd deletes its objects at each sync, which can stop all members at once
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata: { name: etcd, namespace: argocd }
  spec:
    project: default
    source: { repoURL: "https://example.com/deploy.git", path: etcd }
    destination: { name: in-cluster, namespace: default }
    syncPolicy: { syncOptions: [Force=true, Replace=true] }
