"""Nodes share load, sources and tenants' limits."""
import tempfile
import time
import unittest
from pathlib import Path

from harness import API_KEY, poll, poll_equal, postrider, sql
from nodes_case import NodesCase

SOURCE = """
[[source]]
name = "s{0}"
kind = "postgresql-outbox"
url = "{1}"
table = "public.outbox{0}"
tenant = "acme"
"""


class Sharing(NodesCase):
    def test_busy_partitions_move_to_the_idle_node(self):
        a, _ = self.start_two()
        names = [f"e{number}" for number in range(4)]
        partitions = self.partitions_of("a")[:4]
        for name, partition in zip(names, partitions):
            self.endpoint(name, partition)
        sent = []

        def publish_and_count_moved():
            sent.append(len(sent))
            for name in names:
                self.publish(name, sent[-1])
            time.sleep(0.1)
            return len(set(partitions) & set(self.partitions_of("b")))

        self.assertEqual(poll(publish_and_count_moved), 2)
        for name in names:
            self.expect(name, *sent)
        poll(lambda: all(row["load"] > 1
                         for row in a.call("GET", "/v1/nodes")["data"]))
        heading, first, _ = postrider(
            "nodes", "--token-file", str(API_KEY),
            "--url", f"http://127.0.0.1:{a.port}").splitlines()
        self.assertEqual(heading.split()[-1], "LOAD")
        self.assertGreater(float(first.split()[-1]), 0)

    def test_a_tenants_concurrency_is_for_the_cluster(self):
        a, _ = self.start_two("limits.scope=cluster",
                              "limits.tenant_max_in_flight=4")
        for name in "ab":
            self.endpoint(name, self.partitions_of(name)[0], ordering="none")
        respond = {name: self.hold(name) for name in "ab"}
        self.publish("a", *range(6))
        poll_equal(lambda: len(self.received), 4)  # b lends its half
        self.publish("b", *range(6))
        time.sleep(1.5)
        self.assertEqual(len(self.received), 4)
        respond["a"](6)
        poll_equal(lambda: len(self.arrivals("b")), 4)
        respond["b"](6)
        self.wait_until_recorded()

    def test_sources_spread_and_follow_a_crash(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for number in range(4):
            sql(self.db, f"""create table public.outbox{number} (
                id bigserial primary key, type text, payload json,
                aggregateid text, published_at timestamptz)""")
        (folder / "sources.toml").write_text("".join(
            SOURCE.format(number, self.db) for number in range(4)))
        config = {"POSTRIDER_CONFIG": str(folder / "sources.toml")}

        def owners():
            return dict(sql(self.db, """
                select owner_name, count(*) from postrider.source
                where owner is not null and state = 'running' group by 1"""))

        a = self.start("a", **config)
        poll_equal(owners, {"a": 4})
        self.start("b", **config)
        poll_equal(owners, {"a": 2, "b": 2})
        a.kill()
        poll_equal(owners, {"b": 4})


if __name__ == "__main__":
    unittest.main()
