# Without the arbiter, the number of members is odd, but the fix would remove a running member.
# says: the change removes a running member, so it is your decision
levels: { no-anti-affinity: "off", missing-budget: "off" }
