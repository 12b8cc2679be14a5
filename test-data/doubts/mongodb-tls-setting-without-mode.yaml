# A setting of TLS needs the mode.
# verdict: mongodb podReplaced unknown
# says: does not start without TLS
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --tlsDisabledProtocols=TLS1_0]"
