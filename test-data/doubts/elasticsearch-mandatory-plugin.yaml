# analysis-icu is declared mandatory while the stock image lacks it: nodes refuse to start.
# verdict: elasticsearch all unknown
# says: Quorate does not know the setting plugin.mandatory, which may stop a member
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: plugin.mandatory, value: "analysis-icu" }
