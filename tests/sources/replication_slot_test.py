"""What nodes report about a slot that is lost or not ready."""
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from harness import poll, sql
from runtime_case import DROP_SLOTS, OUTBOX, SourceCase, StreamCase


class SlotCase(SourceCase):
    def start_stream(self, name="a", *settings):
        return self.start(self.source(kind="postgresql-replication"),
                          *settings, name=name)

    def await_stream(self):
        self.eventually(lambda: sql(
            self.app, "select slot_name, active from pg_replication_slots "
            "where slot_type = 'logical'"), [("postrider_shop", True)])

    def insert_and_delete(self, id):
        sql(self.app, "insert into outbox (id, type, payload) values "
            "(%s, 'a.b', '1'); delete from outbox where id = %s", id, id)

    def await_events(self, *ids):
        self.eventually(lambda: sorted(self.events()), sorted(ids))

    def await_state(self, node, state, reason):
        poll(lambda: reason in node.status().get("last_error", ""), node.status)
        self.assertEqual(node.status()["state"], state)

    def await_loss(self, node, reason):
        self.eventually(lambda: node.metric("slot_lost"), 1)
        self.assertIn(reason, node.status()["slot_loss"])


class Slot(SlotCase, StreamCase):
    def miss_a_row(self):
        node = self.start_stream()
        self.await_stream()
        self.insert_and_delete("1")
        self.await_events("1")
        self.eventually(lambda: "retained_wal_bytes" in node.status(), True)
        self.assertNotIn("slot_loss", node.status())
        node.stop()
        self.await_disconnection()
        self.insert_and_delete("2")

    def test_a_loss_is_reported_by_every_owner_until_acknowledged(self):
        self.miss_a_row()
        self.insert({"id": "3"})
        sql(self.app, DROP_SLOTS)
        node = self.start_stream("b")
        self.await_loss(node, "was dropped")
        self.await_events("1", "3")
        self.await_stream()
        self.assertIn("was dropped", node.log.read_text())
        other = self.start_stream("c")
        node.stop()
        self.await_loss(other, "was dropped")
        self.assertEqual(
            other.cli("sources", "acknowledge", "shop").returncode, 0)
        self.eventually(lambda: other.metric("slot_lost"), 0)
        self.assertEqual(other.api.call("POST", "/v1/sources/shop/acknowledge"),
                         {"acknowledged": False})
        entry = other.api.call("GET", "/v1/audit-log")["data"][0]
        self.assertIn("was dropped", entry["before"]["slot_loss"])
        other.stop(signal.SIGKILL)
        sql(self.db, "update postrider.source set expires_at = now()")
        self.insert_and_delete("4")
        node = self.start_stream()
        self.await_events("1", "3", "4")
        self.assertNotIn("slot_loss", node.status())

    def test_a_slot_that_someone_else_recreated_is_a_loss(self):
        self.miss_a_row()
        sql(self.app, DROP_SLOTS)
        sql(self.app, "select pg_create_logical_replication_slot("
            "'postrider_shop', 'pgoutput')")
        self.await_loss(self.start_stream(), "recreated or advanced")

    def test_a_recreated_publication_does_not_hide_a_row(self):
        self.miss_a_row()
        sql(self.app, "drop publication postrider_shop")
        self.insert({"id": "3"})
        sql(self.app, "create publication postrider_shop for table outbox")
        node = self.start_stream()
        self.await_state(node, "failing", "not exist")
        node.stop()
        self.await_disconnection()
        sql(self.app, DROP_SLOTS)
        self.start_stream()
        self.assertTrue(poll(lambda: "3" in self.events()))

    def test_an_older_node_may_advance_the_slot(self):
        self.miss_a_row()
        sql(self.db, "update postrider.source set epoch = epoch + 1")
        sql(self.app, "select pg_replication_slot_advance('postrider_shop', "
            "pg_current_wal_lsn())")
        node = self.start_stream()
        self.await_stream()
        self.assertNotIn("slot_loss", node.status())

    def test_a_slot_that_only_older_nodes_used_can_be_lost(self):
        self.miss_a_row()
        sql(self.db, "update postrider.source "
            "set slot_epoch = null, slot_position = null")
        sql(self.app, DROP_SLOTS)
        self.await_loss(self.start_stream(), "was dropped")

    def test_a_resumed_copy_waits_for_a_commit_that_precedes_its_slot(self):
        sql(self.app, "create publication postrider_shop for table outbox")
        sql(self.app, "select pg_create_logical_replication_slot("
            "'postrider_shop_copy', 'pgoutput')")
        pool = self.enterContext(ThreadPoolExecutor())
        self.addCleanup(self.server.configure, "synchronous_standby_names", "")
        self.server.configure("synchronous_standby_names", "absent")
        pool.submit(self.insert, {"id": "1"})
        self.assertTrue(poll(lambda: sql(
            self.app, "select from pg_stat_activity "
            "where wait_event = 'SyncRep'")))
        # As if the slot had been completed while that commit waited.
        sql(self.app, "select pg_replication_slot_advance("
            "'postrider_shop_copy', pg_current_wal_lsn())")
        self.await_state(self.start_stream(), "starting", "open transactions")
        self.server.configure("synchronous_standby_names", "")
        self.await_events("1")

    def test_a_throttled_copy_gives_way_to_a_migration(self):
        sql(self.app, "insert into outbox (id, type, payload) select n, 'a.b', "
            "repeat('1', 100000) from generate_series(1, 400) as n")
        node = self.start(
            self.source(kind="postgresql-replication", max_parked=0),
            "limits.tenant_ingest_rate=1")
        self.eventually(lambda: node.status().get("state"), "throttled")
        sql(self.app, "set lock_timeout = '40s'; truncate outbox")
        self.insert({"id": "new"})
        self.assertTrue(poll(lambda: "new" in self.events()))

    def test_a_partition_that_is_not_replicated_is_reported(self):
        sql(self.app, "drop table outbox;" + OUTBOX + " partition by list (id);"
            "create table rest partition of outbox default")
        node = self.start_stream()
        self.insert({"id": "1"})
        self.await_events("1")
        sql(self.app, "create table inner_part partition of outbox "
            "for values in ('2') partition by list (id);"
            "create unlogged table fast partition of inner_part default")
        self.await_state(node, "running", "ALTER TABLE fast SET LOGGED")
        self.insert({"id": "3"})
        self.await_events("1", "3")
        self.assertEqual(node.stop(), 0)
        node = self.start_stream()
        self.insert({"id": "4"})
        self.await_events("1", "3", "4")
        poll(lambda: "fast SET LOGGED" in node.log.read_text())
        sql(self.app, "alter table fast set logged")
        self.insert({"id": "2"})
        self.await_events("1", "3", "4", "2")

    def test_a_new_inheritance_child_is_reported(self):
        node = self.start_stream()
        self.await_stream()
        sql(self.app, "create table child () inherits (outbox)")
        self.await_state(node, "running", "child is an inheritance child")

    def test_is_up_only_while_it_can_stream(self):
        with closing(self.server.connect()) as slow:
            slow.cursor().execute("begin; select pg_current_xact_id()")
            node = self.start_stream()
            self.await_state(node, "starting", f"(pid {slow.info.backend_pid})")
            self.assertEqual(node.metric("up"), 0)
        self.eventually(lambda: node.metric("up"), 1)
        self.insert_and_delete("1")
        self.await_events("1")
        self.eventually(lambda: node.metric("unmatched_rows_total"), 1)
        self.addCleanup(self.server.configure, "synchronous_standby_names", "")
        self.server.configure("synchronous_standby_names", "*")
        self.await_state(node, "failing", "synchronous_standby_names")
        self.eventually(lambda: node.metric("up"), 0)
        self.assertNotIn("slot_loss", node.status())


if __name__ == "__main__":
    unittest.main()
