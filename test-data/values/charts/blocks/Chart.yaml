apiVersion: v2
name: blocks
version: 1.0.0
