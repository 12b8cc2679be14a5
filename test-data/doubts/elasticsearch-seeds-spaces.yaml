# The seed hosts are separated by spaces and so are one name that does not resolve; no master is elected.
# verdict: elasticsearch all unknown
# says: discovery.seed_hosts is elasticsearch-0.elasticsearch elasticsearch-1.elasticsearch elasticsearch-2.elasticsearch, so the
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: discovery.seed_hosts, value: \"elasticsearch-0.elasticsearch,elasticsearch-1.elasticsearch,elasticsearch-2.elasticsearch\" }\n"
  to: "        - { name: discovery.seed_hosts, value: \"elasticsearch-0.elasticsearch elasticsearch-1.elasticsearch elasticsearch-2.elasticsearch\" }\n"
