"""What a node costs its database, and what it does after pg_upgrade."""
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from harness import TIMEOUT, node, poll, postrider, sql
from nodes_case import NodesCase
from postgres_server import PostgresServer

NODE = "00000000-0000-0000-0000-000000000001"
HEARTBEAT = f"""
select postrider.renew_node_lease('{NODE}', 'a', '', 'all', false, 1000,
  'working', 'no', 20000, true, 0, 1, false, 0, 0, '{{}}', '{{}}', '60 s')"""


class Costs(NodesCase):
    def connections(self, name):
        return sql(self.db, """
            select count(*) from pg_stat_activity
            where datname = current_database() and application_name = %s""",
                   name)[0][0]

    def test_an_idle_node_returns_to_eight_connections(self):
        a = self.start("a", "retention.every=1s", PGAPPNAME="a")
        front = self.start("front", "node.role=api", PGAPPNAME="front")
        self.endpoint("numbered", 1, stream_sequence=True)

        def use(api):
            api.call("POST", "/v1/events", {
                "tenant": "acme", "type": "numbered", "payload": 1})
            api.call("GET", "/v1/overview")

        with ThreadPoolExecutor(8) as threads:
            list(threads.map(use, [a, front] * 20))
        self.wait_until_recorded()
        # By then every periodic job has run.
        poll(lambda: sql(self.db, "table postrider.tally")
             and sql(self.db, "table postrider.backlog_sample"))
        poll(lambda: self.connections("a") <= 8
             and self.connections("front") <= 5,
             lambda: (self.connections("a"), self.connections("front")))

    def test_heartbeats_cost_the_same_under_an_old_snapshot(self):
        statements = [HEARTBEAT,
                      "select postrider.sweep_nodes(gen_random_uuid(), '20 s')",
                      "select * from postrider.watch_nodes(gen_random_uuid())",
                      "select postrider.older_node('packed_successes')"]
        sql(self.db, "update postrider.partition set owner = %s", NODE)
        with closing(psycopg2.connect(self.db)) as own, \
                closing(psycopg2.connect(self.db)) as dump:
            own.autocommit = True
            cursor = own.cursor()
            cursor.execute("set synchronous_commit = off")

            def pages(statement):
                """The least, since other tests' DDL resets caches."""
                counts = []
                for _ in range(8):
                    cursor.execute("explain (analyze, buffers, format json) "
                                   + statement)
                    plan = cursor.fetchone()[0][0]["Plan"]
                    counts.append(plan["Shared Hit Blocks"]
                                  + plan["Shared Read Blocks"])
                return min(counts)

            dump.set_session(isolation_level="repeatable read")
            dump.cursor().execute("select")
            before = list(map(pages, statements))
            for _ in range(3000):
                cursor.execute(HEARTBEAT)
            for statement, fresh in zip(statements, before):
                self.assertLessEqual(pages(statement), fresh + 8, statement)


class PgUpgrade(unittest.TestCase):
    def upgrade(self, server):
        server.process.send_signal(signal.SIGINT)
        server.process.wait()
        (server.folder / "data").rename(server.folder / "old")
        server.install()
        for data in "old", "data":  # pg_upgrade connects through a socket
            with (server.folder / data / "pg_hba.conf").open("a") as rules:
                rules.write("local all all trust\n")
        server.run([str(server.programs / "pg_upgrade"), "--no-sync",
                    f"--old-bindir={server.programs}", "--old-datadir=old",
                    "--new-datadir=data", "--username=postgres"])
        server.start()

    def test_nodes_exit_and_name_the_cause(self):
        server = self.enterContext(PostgresServer("fsync=off"))
        postrider("migrate", "up", db=server.url)
        with node(server.url) as (api, _):
            api.call("PUT", "/v1/tenants/acme", {})
            self.upgrade(server)
            self.assertEqual(api.process.wait(TIMEOUT), 1)
            api.process = None
            self.assertRegex(api.log.read_text(), "fatal error: .*pg_upgrade")
        with node(server.url) as (api, _):
            api.call("GET", "/v1/tenants/acme")


if __name__ == "__main__":
    unittest.main()
