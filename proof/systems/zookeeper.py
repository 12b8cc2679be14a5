"""Uses kazoo."""
import logging
import socket

from kazoo.client import KazooClient

logging.disable()


def connect(hosts):
    client = KazooClient([f"{host}:2181" for host in hosts])
    client.start(timeout=5)
    return client


def write(key):
    connect(HOSTS).ensure_path(f"/{key}")


def read(hosts=HOSTS):
    client = connect(hosts)
    client.sync("/")
    return client.get_children("/")


def caught_up(keys):
    for host in HOSTS:
        assert set(keys) <= set(read([host])), f"{host} lacks writes"


def leads(host):
    with socket.create_connection((host, 2181)) as connection:
        connection.sendall(b"srvr")
        return "Mode: leader" in connection.makefile().read()


def leader():
    return [leads(host) for host in HOSTS].index(True)
