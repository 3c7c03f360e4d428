"""What every kind of queue source must do."""
import json
import signal
import subprocess
from contextlib import closing, contextmanager

import harness
import psycopg2
from harness import poll, sql
from parking_cases import ParkingCases
from runtime_case import SourceCase, table

GUARD = '[guard]\nbrokers = ["127.0.0.1/32"]\n'
ACME = table("tenant", id="acme")


def numbered(first, end):
    return [json.dumps({"n": n}) for n in range(first, end)]


class QueueCase(ParkingCases, SourceCase):
    """Subclasses have `connection()`, the keys for this test's queue,
    `missing()` for one that does not exist, `send` and `is_empty`."""

    def setUp(self):
        super().setUp()
        self.name = self._testMethodName[5:60]

    def config(self, **keys):
        return self.shared_source(**keys) + ACME + self.endpoint("order.*")

    def shared_source(self, **keys):
        return GUARD + table("source", **{
            "name": "shop", "tenant": ["header:tenant", "acme"],
            "type": ["header:type", "order.paid"]} | self.connection() | keys)

    def produce(self, tenant, payloads):
        self.send(payloads, tenant=tenant)

    def stored(self, column="convert_from(payload, 'UTF8')"):
        return [row[0] for row in sql(
            self.db, f"select {column} from postrider.event "
            "where type like %s order by first_delivery", "order.%")]

    def await_error(self, node, part):
        poll(lambda: part in node.status().get("last_error", ""), node.status)

    def check(self, text):
        file = self.folder / "check.toml"
        file.write_text(text)
        done = subprocess.run(
            [harness.BINARY, "check-config", file, "--connect",
             "--set", "guard.allow=127.0.0.1/32",
             "--set", f"api.key_file={harness.API_KEY}",
             "--set", f"storage.secret_key_file={harness.MASTER_KEY}",
             "--set", "api.listen=127.0.0.1:0",
             "--set", "admin.listen=127.0.0.1:0",
             "--set", f"http.ca_file={harness.TLS_CERT}"],
            env=harness.environment(self.db), capture_output=True, text=True,
            timeout=harness.TIMEOUT, check=False)
        return done.stdout + done.stderr

    @contextmanager
    def while_committing(self, bodies):
        """Sends messages, and holds up their commit.

        Yields the server and the pid of the backend that waits.
        """
        servers = harness.servers_of(self.db)
        with closing(psycopg2.connect(self.db)) as connection:
            connection.cursor().execute(
                "lock postrider.event_key in share mode")
            self.send(bodies)
            yield poll(lambda: [(db, pid) for db in servers for pid, in sql(
                db, "select pid from pg_stat_activity where datname = "
                "current_database() and wait_event = 'relation' "
                "and query ~ 'ingest'")])[0]

    def test_envelope_becomes_a_webhook(self):
        self.send(['{"to": "acme", "topic": "order.sent", "id": 7, '
                   '"data": {"total": 1.50, "a/b": ["é"]}}'], Shop="17",
                  Token="x")
        self.start(self.config(
            tenant="/to", type=" JSON: /topic", id="json:/id",
            payload="json:/data",
            ordering_key="json:/data/a~1b/0", headers=["shop"]))
        [request] = poll(lambda: self.received)
        self.assertEqual(request.body.decode(), '{"total": 1.50, "a/b": ["é"]}')
        self.assertEqual([request.headers["Shop"], request.headers["Token"]],
                         ["17", None])
        self.assertEqual(self.stored("array[type, key, ordering_key]"),
                         [["order.sent", "outbox:shop:7", "é"]])

    def test_bad_messages_are_stored_whole_and_retried(self):
        large = json.dumps("x" * 200_000)
        self.send(["1", "1", "2", "3"], id="same id")
        self.send(["4", "4", "{", large])
        self.send(["5"], tenant="nobody", owner="acme", type="order.late")
        self.send(["6"])
        node = self.start(
            self.config(id="header:id") + '[api]\nmax_body = "64KiB"')
        self.eventually(self.stored, ["1", "4", "4", "6"])
        self.eventually(lambda: len(node.failures()), 5)
        for reason, part in zip(node.failures().values(), [
                "another type or payload", "another type or payload",
                "not valid JSON", "api.max_body", "does not exist"]):
            self.assertIn(part, reason)
        self.assertEqual(node.stop(), 0)
        self.assertTrue(poll(self.is_empty))

        node = self.start(self.config(tenant=["header:owner", "acme"]))
        node.cli("sources", "retry", "shop", "--all").check_returncode()
        self.eventually(lambda: self.stored()[4:], ["2", "3", large, "5"])
        self.assertEqual(self.stored("type")[-1], "order.late")

    def test_strict_source_waits_for_a_bad_message(self):
        self.send(["1", "{", "2"])
        self.send(["3"], tenant="later", type="other")
        self.send(["4"])
        node = self.start(self.config(strict=True))
        self.await_error(node, "not valid JSON")
        self.assertEqual(node.stop(), 0)
        node = self.start(self.config(strict=True))
        self.assertTrue(poll(lambda: (node.metric("lag_seconds") or 0) > 1))
        self.eventually(lambda: node.status()["state"], "blocked")
        self.assertEqual(self.stored(), ["1"])
        [row] = node.failures()
        node.cli("sources", "discard", "shop", row, "--yes").check_returncode()
        self.await_error(node, "does not exist")
        self.assertEqual(self.stored(), ["1", "2"])
        node.api.call("PUT", "/v1/tenants/later", {})
        self.eventually(self.stored, ["1", "2", "4"])
        self.eventually(lambda: node.metric("lag_seconds"), 0)

    def test_another_node_continues_after_a_kill(self):
        self.send(numbered(0, 15))
        first = self.start(self.config(), "delivery.lease=5s",
                           "http.timeout=3s", "http.connect_timeout=2s")
        self.eventually(self.stored, numbered(0, 15))
        self.start(self.config(), name="b")
        with self.while_committing(numbered(15, 40)) as (server, backend):
            first.stop(signal.SIGKILL)
            sql(server, "select pg_terminate_backend(%s, 10000)", backend)
        self.eventually(self.stored, numbered(0, 40))

    def test_guard_applies_and_check_takes_nothing(self):
        self.send(["1"])
        self.assertRegex(self.check(self.config()),
                         "ok +source shop .* is usable")
        self.assertRegex(self.check(self.config(**self.missing())),
                         "error +source shop .*(NOT_FOUND|does not exist)")
        guarded = self.config().removeprefix(GUARD)
        node = self.start(guarded)
        self.await_error(node, "guard.brokers")
        self.assertEqual(self.stored(), [])
        node.reload(self.config())
        self.eventually(self.stored, ["1"])

    def check_broker_kill(self, broker):
        """The broker dies between our commit and its acknowledgement."""
        self.send(numbered(0, 20))
        node = self.start(self.config())
        self.eventually(self.stored, numbered(0, 20))
        with self.while_committing(numbered(20, 60)):
            broker.kill()
        try:
            self.eventually(lambda: node.status()["state"], "failing")
        finally:
            broker.start()
        self.send(numbered(60, 80))
        self.eventually(self.stored, numbered(0, 80))
        # Rows are counted after their commit.
        self.eventually(lambda: node.metric(
            "rows_total", 'source="shop",result="duplicate"') > 0, True)
        self.assertEqual(node.failures(), {})
