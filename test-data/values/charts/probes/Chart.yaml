apiVersion: v2
name: probes
version: 1.0.0
