# The image is that of consul-dataplane, which has no consul binary.
# verdict: consul all unknown
# says: the image is that of another program, and may have no server
bundle: survives/consul-sound.yaml
changes:
- from: "        image: hashicorp/consul:1.21.4\n"
  to: "        image: hashicorp/consul-dataplane:1.8.1\n"
