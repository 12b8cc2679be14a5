# By default, Solr and its ZooKeeper keep their data in an emptyDir.
apiVersion: solr.apache.org/v1beta1
kind: SolrCloud
metadata: {name: search}
spec:
  replicas: 3
