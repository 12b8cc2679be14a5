"""Uses the JSON gateway of etcd."""
import json
from base64 import b64decode, b64encode
from http.client import HTTPConnection


def ask(host, path, **body):
    connection = HTTPConnection(host, 2379, timeout=3)
    connection.request("POST", f"/v3/{path}", json.dumps(body))
    answer = json.load(connection.getresponse())
    assert "header" in answer, f"{host}: {answer}"
    return answer


def on_any(function):
    for host in HOSTS[:-1]:
        try:
            return function(host)
        except (OSError, AssertionError):
            pass
    return function(HOSTS[-1])


def encode(text):
    return b64encode(text.encode()).decode()


def keys_of(host):
    answer = ask(host, "kv/range", key=encode("a"), range_end=encode("z"))
    return [b64decode(pair["key"]).decode() for pair in answer.get("kvs", [])]


def write(key):
    on_any(lambda host: ask(host, "kv/put", key=encode(key)))


def read():
    return on_any(keys_of)


def caught_up(keys):
    for host in HOSTS:
        members = len(ask(host, "cluster/member/list")["members"])
        assert members == len(HOSTS), f"{host} is in a cluster of {members}"
        assert set(keys) <= set(keys_of(host)), f"{host} lacks writes"


def leader():
    states = [ask(host, "maintenance/status") for host in HOSTS]
    return [state["leader"] == state["header"]["member_id"] for state in states].index(True)
