"""Sources on a Kafka whose offsets and records expire after a minute."""
import socket
import struct
import subprocess
import unittest

from broker_clock_case import BrokerClockCase
from harness import TIMEOUT, poll
from kafka_front import read_frame, sized
from kafka_server import kafka, require_kafka

CREATE_TOPICS = 19
SETTINGS = """offsets.retention.minutes=1
offsets.retention.check.interval.ms=1000
log.retention.check.interval.ms=1000
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
"""


class KafkaClocks(BrokerClockCase):
    patience = 66

    def create(self, name, retention_ms=-1):
        body = (struct.pack(">i", 1) + sized(name.encode(), 2)
                + struct.pack(">ihii", 1, 1, 0, 1) + sized(b"retention.ms", 2)
                + sized(b"%d" % retention_ms, 2)
                + struct.pack(">i?", 10_000, False))
        with socket.create_connection(
                tuple(self.broker.address.split(":")), TIMEOUT) as peer:
            peer.sendall(
                sized(struct.pack(">hhih", CREATE_TOPICS, 2, 0, 0) + body))
            self.assertEqual(read_frame(peer)[14 + len(name):][:2], bytes(2))
        return {"kind": "kafka", "url": f"kafka://{self.broker.address}/{name}",
                "group": name}

    def kcat(self, *arguments, text=""):
        return subprocess.run(
            ["kcat", "-q", "-b", self.broker.address, *arguments], input=text,
            text=True, stdout=subprocess.PIPE, timeout=TIMEOUT,
            check=True).stdout

    def send(self, name, tenant, bodies):
        options = ["-Xtransactional.id=shop"] * (name == "transactional")
        self.kcat("-P", "-t", name, "-Xmax.in.flight=1", f"-Htenant={tenant}",
                  *options, text="\n".join(bodies) + "\n")

    def while_stopped(self):
        self.send("expired", "acme", ["2"])

    def test_nothing_is_lost_or_repeated_and_deletions_are_reported(self):
        self.broker = self.stack.enter_context(kafka(1, SETTINGS))
        for name in "expired", "transactional":
            self.add_source(name, **self.create(name, 60_000))
            self.produce(name, "acme", ["1"])
            self.stopped.add(name)
        # The offsets of a group that had members expire however fresh they are.
        self.add_source("inherited", **self.create("inherited"))
        self.send("inherited", "acme", ["1", "2"])
        self.assertEqual(self.kcat("-G", "inherited", "-e",
                                   "-Xauto.offset.reset=earliest", "inherited"),
                         "1\n2\n")
        self.produce("inherited", "acme", ["3"])

        node = self.wait_and_move()
        self.assertIn("has lost the offsets",
                      node.status("stopped")["last_error"])
        self.assertNotIn("last_error", node.status("idle"))
        self.assertIn("group inherited has lost the offsets",
                      (self.folder / "a.log").read_text())
        self.assertIn("no longer has the next offset",
                      poll(lambda: node.status("expired").get("slot_loss")))
        node.api.call("POST", "/v1/sources/expired/acknowledge")

        self.assertEqual(self.kcat("-C", "-e", "-t", "transactional"), "")
        self.assertEqual(node.stop(), 0)
        node = self.start(self.config(), name="c")
        for name in "expired", "transactional", "inherited":
            self.produce(name, "acme", ["4"])
            self.await_published(name, "acme")
            self.assertNotIn("slot_loss", node.status(name))


if __name__ == "__main__":
    require_kafka()
    unittest.main()
