"""Uses confluent-kafka. A write has three parts: a message, a commit of a consumer, and a transaction."""
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition

# The brokers create the topic, with their defaults.
TOPIC = "keys"
COMMON = {"bootstrap.servers": ",".join(f"{host}:9092" for host in HOSTS), "log_level": 0}
CONSUMER = {**COMMON, "group.id": "proof", "enable.auto.commit": False, "enable.partition.eof": True}

# A client that is dropped waits for its brokers, so all are kept until the call ends.
clients = []


def new(kind, settings):
    clients.append(kind(settings))
    return clients[-1]


def write(key):
    errors = []
    producer = new(Producer, {**COMMON, "acks": "all", "retries": 0, "message.timeout.ms": 5000})
    producer.produce(TOPIC, key, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    assert errors[0] is None, f"a message: {errors[0].str()}"

    consumer = new(Consumer, {**CONSUMER, "session.timeout.ms": 4000, "socket.timeout.ms": 4000})
    try:
        committed = consumer.commit(offsets=[TopicPartition(TOPIC, 0, 1)], asynchronous=False)
        assert not committed[0].error, committed[0].error
    except Exception as error:
        raise AssertionError(f"a commit of a consumer: {error}")

    producer = new(Producer, {**COMMON, "transactional.id": "proof"})
    try:
        producer.init_transactions(5)
        producer.begin_transaction()
        producer.produce(TOPIC, "transaction")
        producer.commit_transaction(5)
    except Exception as error:
        raise AssertionError(f"a transaction: {error}")


def read():
    consumer = new(Consumer, {**CONSUMER, "isolation.level": "read_uncommitted"})
    consumer.assign([TopicPartition(TOPIC, 0, OFFSET_BEGINNING)])
    keys = []
    while not (message := consumer.poll()).error():
        keys.append(message.value().decode())
    assert message.error().code() == KafkaError._PARTITION_EOF, message.error()
    return keys


def partitions(host):
    cluster = new(Producer, {**COMMON, "bootstrap.servers": f"{host}:9092"}).list_topics(timeout=3)
    assert len(cluster.brokers) == len(HOSTS), f"{host} knows {len(cluster.brokers)} brokers"
    return [cluster.topics[name].partitions[0] for name in (TOPIC, "__consumer_offsets", "__transaction_state")]


def caught_up(keys):
    for host in HOSTS:
        for partition in partitions(host):
            assert len(partition.isrs) == len(partition.replicas), f"only {partition.isrs} are in sync"


def leader():
    """Returns the leader of the partition with the fewest replicas."""
    return min(partitions(HOSTS[0]), key=lambda partition: len(partition.replicas)).leader
