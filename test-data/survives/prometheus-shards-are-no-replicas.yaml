# Each shard has its own targets, so no other pod does the work of one.
# verdict: main nodeFails fails
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main}
spec:
  shards: 3
  storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 10Gi}}}}}
