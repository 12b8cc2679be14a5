"""Uses pymongo. The replica set is the one that the map assumes: all members vote, and writes wait for a majority."""
from pymongo import MongoClient

OPTIONS = {"serverSelectionTimeoutMS": 3000, "w": "majority"}


def member(host):
    return MongoClient(host, directConnection=True, **OPTIONS)


def keys_of(client):
    return [document["_id"] for document in client.proof.keys.find()]


def set_up():
    first = member(HOSTS[0]).admin
    if "setName" not in first.command("hello"):
        members = [{"_id": number, "host": host} for number, host in enumerate(HOSTS)]
        first.command("replSetInitiate", {"_id": "rs0", "members": members})


def write(key):
    MongoClient(HOSTS, replicaSet="rs0", **OPTIONS).proof.keys.replace_one({"_id": key}, {}, upsert=True)


def read():
    return keys_of(MongoClient(HOSTS, replicaSet="rs0", **OPTIONS))


def caught_up(keys):
    for host in HOSTS:
        assert set(keys) <= set(keys_of(member(host))), f"{host} lacks writes"


def leader():
    return [member(host).admin.command("hello")["isWritablePrimary"] for host in HOSTS].index(True)
