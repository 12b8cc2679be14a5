# Quorate judges objects together, so it needs all files and not only the changed ones. It also runs if a commit only deletes files.
- id: quorate
  name: quorate
  description: Checks that quorum-based systems stay available on Kubernetes
  entry: quorate check
  args: [.]
  language: system
  pass_filenames: false
  always_run: true
