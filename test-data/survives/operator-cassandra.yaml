# Three racks in three zones survive the failure of one.
# verdict: dc1 all survives
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: {name: dc1}
spec:
  size: 6
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.5
  storageConfig:
    cassandraDataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  racks:
    - name: rack-a
      nodeAffinityLabels: {topology.kubernetes.io/zone: a}
    - name: rack-b
      nodeAffinityLabels: {topology.kubernetes.io/zone: b}
    - name: rack-c
      nodeAffinityLabels: {topology.kubernetes.io/zone: c}
