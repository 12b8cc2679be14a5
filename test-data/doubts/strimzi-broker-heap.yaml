# The brokers get -Xms 6g with -Xmx 2g; the JVM does not start.
# verdict: brokers all unknown
# says: -Xms is above -Xmx, and Java does not start with these options
bundle: survives/strimzi-sound.yaml
changes:
- from: "  roles: [broker]\n"
  to: |2
      roles: [broker]
      jvmOptions: { "-Xms": 6g, "-Xmx": 2g }
