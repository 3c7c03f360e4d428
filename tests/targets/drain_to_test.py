"""`postrider drain --to`, with a real RabbitMQ."""
import json
import subprocess
import sys
import tempfile
import unittest
import uuid
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import quote

from harness import (BINARY, MASTER_KEY, TIMEOUT, TLS_CERT, environment,
                     migrated_database, node, poll, receiver, sql)
from rabbitmq import AUTH, rabbitmq


class DrainToTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = ExitStack()
        cls.addClassCleanup(stack.close)
        cls.broker = stack.enter_context(rabbitmq())
        cls.auth = stack.enter_context(tempfile.NamedTemporaryFile("w"))
        json.dump(AUTH, cls.auth)
        cls.auth.flush()

    def setUp(self):
        self.queue = f"q{uuid.uuid4().hex}"
        self.db = self.enterContext(migrated_database())
        self.origin, self.received = self.enterContext(receiver({"/down": 500}))

    def create(self, api, tenant="acme", **fields):
        api.call("PUT", f"/v1/tenants/{tenant}", {})
        return api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "url": f"{self.origin}/down", "types": ["*"],
            "retry": "1h", "ordering": "strict", "gap_timeout_seconds": 0,
            "ordering_key": "event"} | fields)["id"]

    def publish(self, first, last, streams=1, tenant="acme", kind="order.paid"):
        sql(self.db, """
            select postrider.publish_many(
              array_agg(%s::text), array_agg(%s::text), array_agg(i::text),
              ordering_keys => array_agg((i %% %s)::text))
            from generate_series(%s, %s) i""",
            tenant, kind, streams, first, last)

    def command(self, *more):
        return [BINARY, "drain", "--to", self.broker.url, "--json",
                "--target-setting", f"exchange={self.queue}",
                "--auth-file", self.auth.name,
                "--set", "guard.brokers=127.0.0.1/32",
                "--set", f"storage.secret_key_file={MASTER_KEY}", *more]

    def drain(self, *more, code=0):
        done = subprocess.run(self.command(*more), env=environment(self.db),
                              capture_output=True, text=True, timeout=TIMEOUT)
        self.assertEqual(done.returncode, code, done.stderr)
        return json.loads(done.stdout or "{}") | {"stderr": done.stderr}

    def open_count(self):
        return sql(self.db, "select count(*) from postrider.delivery")[0][0]

    def numbers(self):
        return [int(body) for _, _, body in self.broker.take(self.queue)]

    def test_the_sample_consumer_delivers_to_each_url(self):
        self.broker.declare(self.queue)
        statuses = {"/b": 503}
        origin, received = self.enterContext(receiver(statuses))
        with node(self.db) as (api, _):
            self.create(api, url=origin + "/a%20a?shop=1")
            self.create(api, url=origin.replace("//", "//me:secret@") + "/b")
        self.publish(1, 3)
        self.drain()

        def consume():
            received.clear()
            login = f"//{AUTH['username']}:{quote(AUTH['password'])}@"
            return subprocess.run(
                [sys.executable, Path(__file__).resolve().parents[2]
                 / "docs/examples/deliver_drained.py"], timeout=TIMEOUT,
                env={"AMQP_URL": self.broker.url.replace("//", login),
                     "QUEUE": self.queue, "SSL_CERT_FILE": TLS_CERT}).returncode

        def bodies(path):
            return [int(one.body) for one in received if one.path == path]

        self.assertEqual((consume(), bodies("/a%20a?shop=1"), bodies("/b")),
                         (1, [1, 2, 3], [1]))
        statuses.clear()
        self.assertEqual((consume(), bodies("/b"), len(received)),
                         (0, [1, 2, 3], 3))
        headers = received[0].headers
        self.assertEqual(headers.get_all("Content-Type"), ["application/json"])
        self.assertRegex(headers["webhook-signature"], "^v1,")
        self.assertNotRegex(str(headers), "(?i)secret|authorization|-Url:")
        self.assertEqual(self.numbers(), [])

    def test_applies_templates_without_their_credentials(self):
        self.broker.declare(self.queue)
        with node(self.db) as (api, _):
            self.create(api, template={"body": ["${payload}"], "headers": {
                "X-Api-Key": "for-the-receiver", "X-Topic": "${type}"}})
            self.create(api, "unfit", template={"body": ["${payload.a}"]})
        self.publish(1, 1, tenant="unfit")
        self.publish(2, 2)
        self.assertIn("template_failure", str(self.drain(code=7)))
        (_, properties, body), = self.broker.take(self.queue)
        self.assertEqual((body, properties.headers["X-Topic"]),
                         (b"[2]", "order.paid"))
        self.assertNotIn("X-Api-Key", properties.headers)
        self.assertEqual(self.open_count(), 1)

    def test_keeps_ids_and_sequence_numbers_but_no_credentials(self):
        self.broker.declare(self.queue)
        with node(self.db) as (api, _):
            endpoint = self.create(
                api, stream_sequence=True,
                auth={"type": "bearer", "token": "for-the-receiver"},
                headers={"X-Api-Key": "for-the-receiver", "X-Shop": "17"})
            self.publish(1, 3)
            self.assertTrue(poll(lambda: self.received))
        self.publish(4, 5)  # these get their numbers from the command
        self.assertEqual(self.drain()["handed_over"], 5)
        sent = [(m[1].headers, m[2]) for m in self.broker.take(self.queue)]
        self.assertEqual(
            [(h["X-Postrider-Stream-Sequence"], body) for h, body in sent],
            [(str(n), b"%d" % n) for n in range(1, 6)])
        first = sent[0][0]
        for name in ("webhook-id", "X-Postrider-Event-Id", "X-Shop",
                     "X-Postrider-Sequence"):
            self.assertEqual(first[name], self.received[0].headers[name])
        self.assertEqual(
            (first["X-Postrider-Endpoint-Id"], first["X-Postrider-Tenant"]),
            (endpoint, "acme"))
        self.assertNotIn("for-the-receiver", str(sent))
        self.assertEqual(self.drain()["open"], 0)
        self.assertEqual(self.numbers(), [])
        with node(self.db) as (api, _):
            shown = api.call("GET", f"/v1/deliveries/{first['webhook-id']}")
            self.assertEqual((shown["state"], shown["reason"]),
                             ("cancelled", "drained"))
            self.assertEqual(api.call("GET", "/v1/dead-letters")["data"], [])

    def test_refuses_until_the_nodes_are_drained(self):
        self.broker.declare(self.queue)
        with node(self.db) as (api, _):
            self.create(api)
            self.create(api, "other")
            self.publish(1, 3)
            self.publish(4, 4, tenant="other")
            self.assertTrue(poll(lambda: len(self.received) == 2))
            self.assertIn("compatibility", self.drain(code=6)["stderr"])
            own = api.call("GET", "/v1/nodes")["data"][0]["id"]
            api.call("POST", f"/v1/nodes/{own}/drain")
            self.assertTrue(poll(lambda: api.call(
                "GET", "/v1/nodes")["data"][0]["state"] == "drained"))
            self.assertEqual(self.drain("--dry-run")["open"], 4)
            self.assertEqual((self.open_count(), self.numbers()), (4, []))
            self.drain("--tenant", "nobody", code=5)
            self.drain("--tenant", "acme")
            self.assertEqual((self.open_count(), self.numbers()),
                             (1, [1, 2, 3]))

    def test_failed_message_holds_back_only_its_stream(self):
        self.broker.declare(self.queue, "order.*")
        with node(self.db) as (api, _):
            self.create(api)
        self.publish(0, 3, streams=2)
        self.publish(4, 4, streams=2, kind="stock.low")
        self.publish(5, 9, streams=2)
        report = self.drain(code=7)
        self.assertEqual((report["handed_over"], report["remaining"]), (7, 3))
        self.assertIn("stock.low", report["stderr"])
        self.assertEqual(sorted(self.numbers()), [0, 1, 2, 3, 5, 7, 9])
        self.broker.declare(self.queue, "stock.*")
        self.drain()
        self.assertEqual(self.numbers(), [4, 6, 8])

    def test_repeat_after_a_kill_loses_nothing_and_keeps_order(self):
        self.broker.declare(self.queue)
        with node(self.db) as (api, _):
            self.create(api)
        self.publish(0, 4999, streams=20)
        with subprocess.Popen(self.command(), env=environment(self.db)) as run:
            self.assertTrue(poll(lambda: self.open_count() < 5000))
            run.kill()
        self.drain()
        self.assertEqual(self.open_count(), 0)
        arrived = list(dict.fromkeys(self.numbers()))
        for stream in range(20):
            self.assertEqual([n for n in arrived if n % 20 == stream],
                             list(range(stream, 5000, 20)))

    def test_mistakes_leave_the_deliveries_open(self):
        with node(self.db) as (api, _):
            self.create(api)
        self.publish(1, 3)
        self.assertIn("no exchange", self.drain(code=1)["stderr"])
        self.assertIn("guard.brokers", self.drain(
            "--set", "guard.brokers=10.0.0.0/8", code=2)["stderr"])
        self.drain("--node", "a", code=2)
        self.assertEqual(self.open_count(), 3)


if __name__ == "__main__":
    unittest.main()
