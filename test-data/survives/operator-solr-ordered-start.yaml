# The pods start one after the other, and nothing shows that the first gets ready alone.
# verdict: search fullRestart unknown
# says: podManagementPolicy
apiVersion: solr.apache.org/v1beta1
kind: SolrCloud
metadata: {name: search}
spec:
  dataStorage: {persistent: {reclaimPolicy: Retain}}
  zookeeperRef: {connectionInfo: {internalConnectionString: "zk:2181"}}
  customSolrKubeOptions: {statefulSetOptions: {podManagementPolicy: OrderedReady}}
