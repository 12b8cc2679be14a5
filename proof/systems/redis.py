"""Uses redis-py, and asks the Sentinels for the master."""
from redis import Redis
from redis.backoff import NoBackoff
from redis.retry import Retry
from redis.sentinel import Sentinel

OPTIONS = {"socket_timeout": 2, "decode_responses": True, "protocol": 2, "retry": Retry(NoBackoff(), 0)}


def master():
    host, _ = Sentinel([(host, 26379) for host in HOSTS], sentinel_kwargs=OPTIONS).discover_master("main")
    # A Sentinel that has just started can name the former master.
    assert Redis(host, **OPTIONS).info("replication")["role"] == "master", f"{host} is not the master"
    return host


def write(key):
    Redis(master(), **OPTIONS).sadd("keys", key)


def read():
    return list(Redis(master(), **OPTIONS).smembers("keys"))


def caught_up(keys):
    followed = master()
    for host in HOSTS:
        server = Redis(host, **OPTIONS)
        link = server.info("replication")
        follows = link.get("master_host") == followed and link["master_link_status"] == "up"
        assert link["role"] == "master" if host == followed else follows, f"{host} does not follow {followed}"
        assert set(keys) <= server.smembers("keys"), f"{host} lacks writes"

        sentinel = Redis(host, 26379, **OPTIONS)
        peers = [peer for peer in sentinel.sentinel_sentinels("main") if peer["flags"] == "sentinel"]
        replicas = [peer for peer in sentinel.sentinel_slaves("main") if peer["flags"] == "slave" and peer["master-link-status"] == "ok"]
        assert sentinel.sentinel_master("main")["ip"] == followed, f"the Sentinel of {host} has another master"
        assert min(len(peers), len(replicas)) >= len(HOSTS) - 1, f"the Sentinel of {host} misses members"


def leader():
    return HOSTS.index(master())
