# matchLabelKeys on the instance's name makes each pod count only itself; all may share a zone.
# verdict: pg zoneFails unknown
# says: the members may differ in the label cnpg.io/instanceName, so that they do not count each other
bundle: survives/cnpg-sound.yaml
changes:
- from: "    maxSkew: 1\n"
  to: |2
        maxSkew: 1
        matchLabelKeys: [cnpg.io/instanceName]
