"""Uses nats-py. The stream has a replica on each server, in files if the servers allow it."""
import asyncio
import logging

import nats
from nats.js.errors import APIError, NotFoundError

logging.disable()


def ask(question, hosts=HOSTS):
    async def connect_and_ask():
        servers = [f"nats://{host}:4222" for host in hosts]
        connection = await nats.connect(servers, allow_reconnect=False, max_reconnect_attempts=1, reconnect_time_wait=0)
        try:
            return await question(connection.jetstream(timeout=3))
        finally:
            await connection.close()

    return asyncio.run(connect_and_ask())


def write(key):
    async def publish(streams):
        try:
            await streams.stream_info("keys")
        except NotFoundError:
            stream = {"name": "keys", "subjects": ["keys"], "num_replicas": len(HOSTS)}
            try:
                await streams.add_stream(**stream, storage="file")
            except APIError as error:
                assert "insufficient" in error.description, error
                await streams.add_stream(**stream, storage="memory")
        await streams.publish("keys", key.encode())

    ask(publish)


def read():
    async def messages(streams):
        state = (await streams.stream_info("keys")).state
        numbers = range(max(state.first_seq, 1), state.last_seq + 1)
        return [(await streams.get_msg("keys", number)).data.decode() for number in numbers]

    return ask(messages)


def cluster(host):
    return ask(lambda streams: streams.stream_info("keys"), [host]).cluster


def caught_up(keys):
    for host in HOSTS:
        current = [replica for replica in cluster(host).replicas if replica.current and not replica.lag]
        assert len(current) == len(HOSTS) - 1, f"only {len(current)} replicas follow the leader"


def leader():
    return [host.split(".")[0] for host in HOSTS].index(cluster(HOSTS[0]).leader)
