# The JVM of the image refuses the option.
# verdict: zookeeper nodeFails,podReplaced unknown
# says: JVMFLAGS has PrintGCDateStamps
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "value: -Xmx512m"
  to: "value: -Xmx512m -XX:+PrintGCDateStamps"
