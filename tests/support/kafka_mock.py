"""librdkafka's mock cluster on loopback, and a consumer for any cluster."""
import ctypes
import json
import subprocess
from ctypes import c_char_p, c_int, c_size_t, c_void_p
from typing import Any

from harness import TIMEOUT

PRODUCE, METADATA, INIT_PRODUCER_ID = 0, 3, 22
DISCONNECT = -195
NOT_LEADER, REQUEST_TIMED_OUT, TOO_LARGE, NOT_ENOUGH_REPLICAS = 6, 7, 10, 19
TOPIC_DENIED, CLUSTER_DENIED, OUT_OF_SEQUENCE = 29, 31, 45

LIBRARY = ctypes.CDLL("librdkafka.so.1")
for function in "conf_new", "new", "mock_cluster_new":
    getattr(LIBRARY, f"rd_kafka_{function}").restype = c_void_p
LIBRARY.rd_kafka_mock_cluster_bootstraps.restype = c_char_p


class MockCluster:
    """Brokers are numbered from 1."""

    def __init__(self, brokers: int = 1) -> None:
        config = c_void_p(LIBRARY.rd_kafka_conf_new())
        LIBRARY.rd_kafka_conf_set_log_cb(config, None)
        error = ctypes.create_string_buffer(512)
        self.handle = c_void_p(
            LIBRARY.rd_kafka_new(0, config, error, c_size_t(len(error))))
        self.cluster = c_void_p(
            LIBRARY.rd_kafka_mock_cluster_new(self.handle, brokers))
        self.servers = LIBRARY.rd_kafka_mock_cluster_bootstraps(
            self.cluster).decode()

    def __enter__(self) -> "MockCluster":
        return self

    def __exit__(self, *_: Any) -> None:
        LIBRARY.rd_kafka_mock_cluster_destroy(self.cluster)
        LIBRARY.rd_kafka_destroy(self.handle)

    def call(self, name: str, *arguments: Any) -> None:
        """Calls `rd_kafka_mock_<name>` of rdkafka_mock.h."""
        getattr(LIBRARY, f"rd_kafka_mock_{name}")(self.cluster, *(
            each.encode() if isinstance(each, str) else each
            for each in arguments))

    def fail_next(self, request: int, *errors: int) -> None:
        self.call("push_request_errors_array", request, c_size_t(len(errors)),
                  (c_int * len(errors))(*errors))

    def delay_next_acknowledgement(self, milliseconds: int) -> None:
        self.call("broker_push_request_error_rtts", 1, PRODUCE, c_size_t(1), 0,
                  milliseconds)


def kcat(servers: str, topic: str, *options: str) -> str:
    return subprocess.check_output(
        ["kcat", "-b", servers, "-t", topic, "-q", "-J", *options],
        encoding="utf-8", timeout=TIMEOUT)


def records(servers: str, topic: str) -> list[dict[str, Any]]:
    """Every record, with `partition`, `key`, `payload` and `headers`."""
    found = [json.loads(line) for line in kcat(
        servers, topic, "-C", "-e", "-X", "fetch.wait.max.ms=10").splitlines()]
    for each in found:
        flat = each["headers"]
        each["headers"] = dict(zip(flat[::2], flat[1::2]))
    return found


def ensure_topic(servers: str, topic: str) -> int:
    """Has the cluster create the topic; returns its number of partitions."""
    listing = kcat(servers, topic, "-L", "-X", "allow.auto.create.topics=true")
    return len(json.loads(listing)["topics"][0]["partitions"])
