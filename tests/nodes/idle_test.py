"""An idle node runs few statements, and still wakes for every kind of work."""
import time
import unittest
from typing import Any

from harness import Client, node, poll, poll_equal, postrider, receiver
from postgres_server import PostgresServer

PEEK = "select coalesce(pg_sequence_last_value%pg_current_snapshot%"
QUIET_POLL = "select pg_current_snapshot()::text"
WHOLE_SCAN = "%postrider.dead_lettered_endpoints%"
PROBLEMS = "select cause from postrider.problem"


class Idle(unittest.TestCase):
    def setUp(self) -> None:
        self.server = self.enterContext(PostgresServer(
            "fsync=off", "shared_preload_libraries=pg_stat_statements"))
        self.server.sql("create extension pg_stat_statements")
        postrider("migrate", "up", db=self.server.url)
        self.statuses: dict[str, int] = {}
        self.origin, self.received = self.enterContext(receiver(self.statuses))
        self.api = self.start("a")
        self.api.call("PUT", "/v1/tenants/acme", {})
        self.endpoint = "/v1/endpoints/" + self.api.call(
            "POST", "/v1/endpoints", {
                "tenant": "acme", "url": f"{self.origin}/first",
                "types": ["order"]})["id"]

    def start(self, name: str) -> Client:
        api, _ = self.enterContext(node(self.server.url, f"node.name={name}"))
        return api

    def calls(self, *patterns: str) -> list[int]:
        """How often the statements like each pattern have run."""
        return [int(row[0]) for row in self.server.sql("""
            select (select coalesce(sum(calls), 0) from pg_stat_statements
                    where btrim(query, e'\n') like pattern)
            from unnest(%s) pattern""", list(patterns))]

    def wait_until_idle(self) -> None:
        """Returns once the readers have polled for a while without a peek."""
        since = self.calls(PEEK, QUIET_POLL)

        def is_idle() -> bool:
            peeks, polls = self.calls(PEEK, QUIET_POLL)
            if peeks != since[0]:
                since[:] = peeks, polls
            return polls >= since[1] + 10

        poll(is_idle)

    def publish(self, options: str = "") -> None:
        self.server.sql(
            f"select postrider.publish('acme', 'order', '1'::text{options})")

    def paths(self) -> list[str]:
        return [one.path for one in self.received]

    def test_a_lone_node_runs_few_statements(self) -> None:
        self.publish()
        poll(lambda: not self.server.sql("select from postrider.delivery"))
        scanned = "select scanned_at from postrider.problem_scan"
        self.wait_until_idle()
        self.server.sql("select pg_stat_statements_reset()")
        began, first_scan = time.monotonic(), self.server.sql(scanned)
        time.sleep(6)
        counts: dict[str, Any] = dict(self.server.sql(r"""
            select query, sum(calls)::int from pg_stat_statements
            where query !~* '^\s*(set|reset|begin|commit)' group by 1"""))
        seconds = time.monotonic() - began
        self.assertLess(counts.pop(QUIET_POLL), 23 * seconds)
        self.assertLess(sum(counts.values()), 25 * seconds, counts)
        peeks, watches, scans = self.calls(PEEK, "%watch_nodes%", WHOLE_SCAN)
        self.assertEqual((peeks, watches), (0, 0))
        self.assertLessEqual(scans, 1)
        self.assertGreater(self.server.sql(scanned), first_scan)

    def test_two_idle_nodes_wake_for_each_kind_of_work(self) -> None:
        self.wait_until_idle()
        other = self.start("b")
        shares = "select count(*) from postrider.partition group by owner"
        poll_equal(lambda: self.server.sql(shares), [(128,), (128,)])

        self.wait_until_idle()
        self.publish(", deliver_at => now() + '1 s'")
        poll_equal(self.paths, ["/first"])

        for api, path in (self.api, "/second"), (other, "/third"):
            self.wait_until_idle()
            api.call("PATCH", self.endpoint, {"url": self.origin + path})
            self.publish()
            poll(lambda: self.paths()[-1] == path)

        self.statuses["/third"] = 400
        self.wait_until_idle()
        self.publish()
        poll(lambda: self.server.sql(PROBLEMS))
        poll_equal(lambda: self.server.sql(
            "select count from postrider.missed"), [(1,)])
        poll(lambda: self.server.sql("select from postrider.incident"))

    def test_a_lone_node_notices_a_pause_an_expiry_and_a_drain(self) -> None:
        self.wait_until_idle()
        self.server.sql("""
            insert into postrider.endpoint_health (endpoint, partition, paused)
            select id, partition, true from postrider.endpoint
            on conflict (endpoint) do update set paused = true""")
        poll(lambda: self.server.sql(PROBLEMS))

        self.publish(", expires_at => now() + '3 s'")
        poll_equal(lambda: self.server.sql("""
            select sum(counts[3]) from postrider.fine_tally"""), [(1,)])
        self.assertEqual(self.paths(), [])

        self.server.sql("update postrider.node set drain = true")
        poll(lambda: not self.server.sql(
            "select from postrider.partition where owner is not null"))


if __name__ == "__main__":
    unittest.main()
