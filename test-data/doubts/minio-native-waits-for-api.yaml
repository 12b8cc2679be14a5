# A native sidecar's startup probe asks MinIO's port, and MinIO starts only after that probe passes.
# verdict: minio all unknown
# says: sidecar "disk-report" waits for port 9000, but the server starts only after it
bundle: survives/minio-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - name: disk-report
            image: busybox:1.36
            restartPolicy: Always
            command: [sh, -c, 'while true; do df; sleep 60; done']
            startupProbe:
              httpGet: { path: /minio/health/live, port: 9000 }
              failureThreshold: 30
