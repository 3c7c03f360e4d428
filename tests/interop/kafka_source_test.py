"""Sources of kind kafka, on Apache Kafka."""
import hashlib
import socket
import struct
import subprocess
import sys
import unittest

from harness import TIMEOUT, poll
from kafka_front import read_frame, sized
from kafka_mock import ensure_topic, records
from kafka_server import ROOT, kafka, require_kafka

sys.path.append(str(ROOT / "tests/sources"))
import queue_case  # noqa: E402
from runtime_case import table  # noqa: E402

OFFSET_FETCH, DELETE_RECORDS = 9, 21


class KafkaSource(queue_case.QueueCase):
    @classmethod
    def setUpClass(cls):
        cls.broker = cls.enterClassContext(kafka(3))

    def setUp(self):
        super().setUp()
        self.sent = 0
        self.assertTrue(poll(lambda: ensure_topic(self.broker.address,
                                                  self.name)))

    def connection(self):
        return {"kind": "kafka",
                "url": f"kafka://{self.broker.address}/{self.name}",
                "group": self.name}

    def missing(self):
        return {"url": f"kafka://{self.broker.address}/missing"}

    def send(self, bodies, options=("-p1",), **headers):
        self.sent += len(bodies)
        subprocess.run(
            ["kcat", "-P", "-b", self.broker.address, "-t", self.name,
             "-Xmax.in.flight=1", *options,
             *(f"-H{name}={value}" for name, value in headers.items())],
            input="\n".join(bodies) + "\n", encoding="utf-8", timeout=TIMEOUT,
            check=True)

    def request(self, key, version, body):
        with socket.create_connection(
                tuple(self.broker.address.split(":")), TIMEOUT) as peer:
            peer.sendall(sized(struct.pack(">hhih", key, version, 0, 0) + body))
            return read_frame(peer)

    def is_empty(self):
        """Sends OffsetFetch itself, since kcat would move the offsets."""
        name = sized(self.name.encode(), 2)
        partitions = self.request(
            OFFSET_FETCH, 1, name + struct.pack(">i", 1) + name
            + struct.pack(">4i", 3, 0, 1, 2))[12 + len(name):]
        return self.sent == sum(max(offset, 0) for _, offset, _, _
                                in struct.iter_unpack(">iqhh", partitions))

    def test_broker_is_killed(self):
        self.check_broker_kill(self.broker)

    def test_each_partition_keeps_its_order(self):
        for partition, codec in enumerate(["gzip", "lz4", "zstd"]):
            self.send(queue_case.numbered(0, 1200),
                      [f"-p{partition}", f"-Xcompression.codec={codec}"])
        self.assertFalse(self.is_empty())
        self.start(self.config())
        self.assertTrue(poll(self.is_empty))
        self.assertEqual(
            sorted(self.stored("key"), key=lambda key: key.split(":")[3]),
            [f"outbox:shop:{self.name}:{partition}:{offset}"
             for partition in range(3) for offset in range(1200)])

    def test_records_deleted_before_they_are_read_are_reported(self):
        lost = "no longer has the next offset"
        self.send(["0", "1"])
        node = self.start(self.config())
        self.assertTrue(poll(self.is_empty))
        self.assertNotIn("slot_loss", node.status())
        self.assertEqual(node.stop(), 0)
        self.assertNotIn(lost, node.log.read_text())
        self.send(["2", "3", "4"])
        self.request(DELETE_RECORDS, 1, struct.pack(">i", 1)
                     + sized(self.name.encode(), 2)
                     + struct.pack(">iiqi", 1, 1, 4, 10_000))
        node = self.start(self.config())
        self.eventually(self.stored, ["0", "1", "4"])
        self.assertTrue(poll(lambda: lost in node.log.read_text()))
        self.assertRegex(node.log.read_text(), lost + r".*\[1\].*offset 2\b")
        self.assertTrue(poll(self.is_empty))
        node.stop()
        node = self.start(self.config(), name="b")
        self.eventually(lambda: node.metric("slot_lost"), 1)
        self.assertIn(lost, node.status()["slot_loss"])
        self.assertEqual(
            node.cli("sources", "acknowledge", "shop").returncode, 0)
        self.eventually(lambda: node.metric("slot_lost"), 0)

    def test_keys_and_tombstones_with_sasl(self):
        self.send(["a|1", "\0b|2", "a|"], ["-p0", "-K|", "-Z"])
        url = f"kafka://relay:s3cret@{self.broker.sasl_address}/{self.name}"
        self.start(self.config(url=url, allow_null_payload=True))
        self.eventually(self.stored, ["1", "2", "null"])
        self.assertEqual(self.stored("ordering_key"),
                         ["a", hashlib.sha256(b"\0b").hexdigest(), "a"])
        self.assertIn("broker_auth",
                      self.check(self.config(url=url.replace("s3cret",
                                                             "wrong"))))

    def test_tombstones_that_make_no_event_are_skipped(self):
        self.send(['a|{"to": "acme"}', "a|", "a|", 'a|{"to": "acme", "n": 2}'],
                  ["-p0", "-K|", "-Z"])
        self.send(["a|"], ["-p0", "-K|"])  # an empty value is no tombstone
        node = self.start(self.config(tenant="json:/to", strict=True))
        self.await_error(node, "no tenant")
        self.assertEqual((len(self.stored()), len(node.failures())), (2, 1))
        self.assertEqual(
            node.metric("rows_total", 'source="shop",result="skipped"'), 2)

    def test_endpoint_writes_to_another_topic(self):
        self.assertTrue(poll(lambda: ensure_topic(self.broker.address, "copy")))
        self.send(["1", "2"])
        self.start(self.config() + table(
            "endpoint", tenant="acme", uid="copy", types=["order.*"],
            ordering="strict",
            url=f"kafka://{self.broker.address}/copy"))
        self.eventually(
            lambda: [one["payload"]
                     for one in records(self.broker.address, "copy")],
            ["1", "2"])


if __name__ == "__main__":
    require_kafka()
    unittest.main()
