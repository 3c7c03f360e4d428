"""Which features wait for the nodes of earlier releases."""
import unittest

import psycopg2
from harness import migrated_database, servers_of, sql


class Features(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())
        self.servers = servers_of(self.db)

    def only_node(self, migrations, role="all", silent="0"):
        sql(self.db, """
            delete from postrider.node;
            insert into postrider.node
              (id, name, migrations, role, lease_ms, heartbeat_at)
            values (gen_random_uuid(), 'old', %s, %s, 3600000,
                    now() - %s::interval)""", migrations, role, silent)

    def expect_older(self, feature, node):
        for server in self.servers:
            self.assertEqual(
                sql(server, "select postrider.older_node(%s)", feature),
                [(node,)], feature)

    def test_each_feature_waits_for_its_migration(self):
        features = sql(self.db,
                       "select name, first_migration from postrider.feature")
        self.assertIn(("packed_successes", 79), features)
        latest = sql(self.db, "select max(number) from postrider.migration")
        for name, first in features:
            self.assertLessEqual(first, latest[0][0], name)
            self.only_node(first - 1)
            self.expect_older(name, "old")
            self.only_node(first)
            self.expect_older(name, None)

    def test_a_worker_blocks_no_api_feature(self):
        self.only_node(0, role="worker")
        self.expect_older("portal", None)
        self.expect_older("reset", "old")

    def test_a_silent_node_counts_for_the_given_lease_times(self):
        self.only_node(0, silent="2 h")
        self.expect_older("reset", None)
        self.assertEqual(
            sql(self.db, "select postrider.older_nodes('reset', 3)"),
            [(["old"],)])

    def test_an_unknown_feature_is_an_error_even_without_nodes(self):
        for server in self.servers:
            for name in "rest", None:
                with self.assertRaisesRegex(psycopg2.Error, "unknown feature"):
                    sql(server, "select postrider.older_node(%s)", name)

    def test_enable_holds_a_healthy_endpoint_only_for_an_older_node(self):
        sql(self.db, """
            insert into postrider.tenant (id) values ('t');
            insert into postrider.endpoint (public_id, tenant, url, partition)
            values (gen_random_uuid(), 't', 'http://127.0.0.1/', 7)""")
        for silent, resuming in ("2 h", False), ("0", True):
            self.only_node(80, silent=silent)
            self.assertEqual(sql(self.db, """
                select postrider.operate_health(id, 'ep', 'enable', '')
                from postrider.endpoint;
                select resuming from postrider.endpoint_health"""),
                             [(resuming,)])

    def test_it_guards_a_write_to_deliveries_on_every_server(self):
        guarded = """
            with older as materialized (
              select postrider.older_node('reset') as node)
            delete from postrider.delivery
            where (select node from older) is null returning id"""
        for server in self.servers:
            sql(self.db, """
                insert into postrider.delivery
                  (id, endpoint, stream, deadline, event, size, partition)
                values (1, 1, 0, now(), gen_random_uuid(), 2, 0)""")
            self.only_node(60)
            self.assertEqual(sql(server, guarded), [])
            self.only_node(61)
            self.assertEqual(sql(server, guarded), [(1,)])


if __name__ == "__main__":
    unittest.main()
