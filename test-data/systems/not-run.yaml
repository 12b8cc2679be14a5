# The entries of the catalogue that refute a fact and have no case, each with the reason.
etcd/fault/changing-address: Members store the advertised address only if they come from a discovery service, or are added by hand. The recorder does neither.
mongodb/doubt/the server writes no data to its volume: Only MongoDB Enterprise and Percona's server have the engine inMemory.
mongodb/memory/cacheSizeGB: The kubelet enforces the memory limit, and the recorder sets none.
nats-jetstream/memory/max_memory_store: The kubelet enforces the memory limit, and the recorder sets none.
redis/memory/--maxmemory: The kubelet enforces the memory limit, and the recorder sets none.
