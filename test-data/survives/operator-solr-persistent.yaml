# The operator fills in the selector of the constraint, and ZooKeeper runs elsewhere.
# verdict: search nodeFails,zoneFails,fullRestart survives
# says: Solr Operator
apiVersion: solr.apache.org/v1beta1
kind: SolrCloud
metadata: {name: search}
spec:
  dataStorage: {persistent: {reclaimPolicy: Retain}}
  zookeeperRef: {connectionInfo: {internalConnectionString: "zk:2181"}}
  customSolrKubeOptions:
    podOptions:
      topologySpreadConstraints:
        - {maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
