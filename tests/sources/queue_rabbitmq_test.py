"""Sources of kind rabbitmq, on a real broker."""
import decimal
import gzip
import os
import unittest
import uuid

import pika
import queue_case
from harness import poll, sql
from parking_cases import LARGE, QUOTA, numbers
from queue_case import numbered
from rabbitmq import AUTH, rabbitmq


class RabbitMQSource(queue_case.QueueCase):
    @classmethod
    def setUpClass(cls):
        cls.broker = cls.enterClassContext(rabbitmq())

    def setUp(self):
        super().setUp()
        kind = "quorum" if "another_node" in self.name else "classic"
        self.broker.declare(self.name, **{"x-queue-type": kind})

    def connection(self):
        return {"kind": "rabbitmq", "url": self.broker.url, "queue": self.name,
                "auth": AUTH}

    def missing(self):
        return {"queue": "missing"}

    def send(self, bodies, properties=None, **headers):
        with self.broker.channel() as channel:
            channel.confirm_delivery()
            for body in bodies:
                own = {"message_id": str(uuid.uuid4())}
                channel.basic_publish(
                    self.name, "order.routed", body, pika.BasicProperties(
                        delivery_mode=2, headers=headers,
                        **own | (properties or {})), mandatory=True)

    def counts(self):
        with self.broker.channel() as channel:
            found = channel.queue_declare(self.name, passive=True).method
        return found.message_count, found.consumer_count

    def is_empty(self):
        return self.counts() == (0, 0)

    def test_broker_is_killed(self):
        self.broker.save_definitions()
        self.check_broker_kill(self.broker)

    def test_ids_and_properties_over_tls(self):
        self.send(["1", "1", "2", "3"], {"message_id": "a"})
        self.send(["4", "4", "", ""], {"message_id": None})
        self.send(["<a/>"],
                  {"content_type": "text/xml", "timestamp": 1700000000},
                  nested={"a": [1, None, 'x"', b"\xff", {"b": False}]},
                  price=decimal.Decimal("-0.05"), raw=b"\xff",
                  flag=True, small=-7, big=2**40)
        node = self.start(self.config(
            url="amqps://relay:s3cret%20pass@"
                f"127.0.0.1:{self.broker.tls_port}/%2F",
            auth=None, type="property:routing_key", headers="*"))
        self.eventually(self.stored, ["1", "4", "4", "<a/>"])
        self.eventually(lambda: len(node.failures()), 4)
        self.assertEqual(self.stored("key")[:2], ["outbox:shop:a", None])
        self.assertEqual(self.stored("type")[0], "order.routed")
        self.assertEqual(self.stored("occurred_at")[3].timestamp(), 1700000000)
        headers = poll(lambda: self.received[3:])[0].headers
        self.assertEqual(
            [headers[name]
             for name in ("Content-Type", "flag", "small", "big", "raw")],
            ["text/xml", "true", "-7", str(2**40), None])
        self.assertEqual([headers["nested"], headers["price"]],
                         [r'{"a":[1,null,"x\"","/w==",{"b":false}]}', "-0.05"])
        self.assertNotIn("s3cret", node.log.read_text())
        self.assertIn("broker_auth",
                      self.check(self.config(auth=AUTH | {"password": "no"})))

    def test_compressed_bodies(self):
        body = '{"type":"order.zipped"}'
        zipped = gzip.compress(body.encode())
        self.send([zipped, "1", gzip.compress(b" " * 300_000)],
                  {"content_encoding": "gzip, UTF-8"})
        self.send([zipped], **{"Content-Encoding": "GZIP"})
        self.send([zipped], {"content_encoding": "zstd"})
        self.send([body], {"content_encoding": "utf-8"})
        node = self.start(self.config(type="json:/type", headers="*"))
        self.eventually(
            lambda: [(one.body.decode(), one.headers["Content-Encoding"])
                     for one in self.received], [(body, None)] * 3)
        self.eventually(lambda: len(node.failures()), 3)
        for reason, part in zip(node.failures().values(), [
                "not valid gzip", "exceeds 262144 bytes",
                "zstd is not supported"]):
            self.assertIn(part, reason)

    def test_prefetch_other_consumers_and_deletion(self):
        with self.broker.channel() as channel:
            channel.basic_consume(self.name, lambda *_: None)
            node = self.start(self.config(prefetch=5))
            self.await_error(node, "another consumer")
        with self.while_committing(numbered(0, 20)):
            self.eventually(self.counts, (15, 1))
        self.eventually(self.stored, numbered(0, 20))
        with self.broker.channel() as channel:
            channel.queue_delete(self.name)
        self.await_error(node, "NOT_FOUND")

    def test_errors_of_our_database_use_up_no_deliveries(self):
        self.name += "-quorum"
        self.broker.declare(self.name, **{"x-queue-type": "quorum",
                                          "x-delivery-limit": 1})
        sql(self.db, "create sequence public.tries; "
            "alter table postrider.source_failure add constraint broken "
            "check (nextval('public.tries') < 0)")
        self.send(["{"])
        node = self.start(self.config())
        poll(lambda: sql(self.db,
                         "select from public.tries where last_value > 3"))
        sql(self.db,
            "alter table postrider.source_failure drop constraint broken")
        self.eventually(lambda: len(node.failures()), 1)

    def test_an_auto_delete_queue_outlasts_a_wait(self):
        with self.broker.channel() as channel:
            channel.queue_delete(self.name)
            channel.queue_declare(self.name, durable=True, auto_delete=True)
            channel.queue_bind(self.name, self.name, "#")
        self.produce("free", [LARGE, *numbers(1, 20)])
        node = self.start_shared(QUOTA, strict=True, prefetch=5)
        self.await_parked(node, 6)
        for _ in range(3):
            before = node.status()["reported_at"]
            poll(lambda old=before: node.status()["reported_at"] != old)
        self.assertEqual(node.status()["parked_rows"], 6)
        self.assertEqual(self.counts()[1], 1)
        node.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        self.await_payloads("free", [LARGE, *numbers(1, 20)])
        self.assertEqual(
            node.metric("rows_total", 'source="shop",result="duplicate"'), 0)

    def test_a_stream_is_refused(self):
        self.broker.declare("log", **{"x-queue-type": "stream"})
        self.await_error(self.start(self.config(queue="log")), "is a stream")

    if os.environ.get("POSTRIDER_LONG"):
        def test_messages_beyond_the_memory_limit_come_again(self):
            self.send(["0"])
            node = self.start(self.config(), "ingest.timeout=60s")
            self.eventually(self.stored, ["0"])
            with self.while_committing(["1"]):
                self.send(["x" * 15_000_000] * 12 + ["2"])
            self.eventually(self.stored, ["0", "1", "2"])
            self.eventually(lambda: len(node.failures()), 12)
            self.assertIn("lower prefetch", node.log.read_text())


if __name__ == "__main__":
    unittest.main()
