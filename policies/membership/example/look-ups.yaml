# The lookups for request.json, for kwctl to replay. Written by cargo xtask generate from ../README.md.
- request: |
    !KubernetesGetResource
    api_version: v1
    disable_cache: true
    kind: Service
    name: etcd
    namespace: default
  response:
    payload: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "etcd"
        },
        "spec": {
          "clusterIP": "None",
          "ports": [
            {
              "name": "peer",
              "port": 2380
            }
          ],
          "selector": {
            "app": "etcd"
          }
        }
      }
    type: Success
  type: Exchange
