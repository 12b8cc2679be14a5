apiVersion: v2
name: alias
version: 0.1.0
