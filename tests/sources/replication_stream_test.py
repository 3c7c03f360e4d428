"""Order, acknowledgement and recovery of the logical replication reader."""
import os
import signal
import time
import unittest

from harness import poll
from outbox_probe import OutboxError
from replication_case import ReplicationTest


class Stream(ReplicationTest):
    def test_existing_rows_come_first_then_commit_order(self):
        self.insert(5, 4, 6)
        self.sql("update t set done = now() where id = 6")
        reader = self.open()
        slow = self.transaction("insert into t values (1)")
        self.insert(3, 2)
        slow.execute("commit")
        self.transaction("insert into t values (99)").execute("rollback")
        self.sql("insert into t values (7), (8); delete from t where id = 7; "
                 "update t set body = ''; insert into t values (98, '', now())")
        self.insert(9)
        self.assertEqual(reader.take_ids(8), list("45321789"))
        self.assertEqual(self.slots(), ["s"])
        self.assertEqual(self.sql("select count(done) from t"), [(2,)])

    def test_marks_or_deletes_published_rows_but_not_failed_ones(self):
        for mode, left in ("mark", [(1,), (2,), (3,)]), ("delete", [(2,)]):
            self.setUp()
            self.insert(1)
            reader = self.open(mode=mode)
            reader.take(1)
            self.insert(2, 3)
            self.assertTrue(poll(lambda: reader.ids() == ["2", "3"]))
            reader.acknowledge("3", failed=["2"])
            self.assertEqual(reader.ids(), [])
            self.assertEqual(self.sql("select id from t order by 1"), left)
            self.assertEqual(self.sql("select id from t where done is null"),
                             [(2,)])
            self.assertEqual(reader.call("find", id="2")["id"], "2")
            reader.kill()

    def test_the_slot_passes_only_fully_acknowledged_transactions(self):
        reader = self.streaming()
        self.insert(1)
        first = self.wal_position()
        self.insert(2, 3)
        self.assertTrue(poll(lambda: reader.ids() == ["1", "2", "3"]))
        reader.acknowledge("1", "2")
        self.assertTrue(poll(
            lambda: reader.read() and self.has_confirmed(first)))
        self.assertEqual(reader.ids(), ["3"])
        self.crash(reader)
        self.assertEqual(self.open().take_ids(2), ["2", "3"])

    def test_a_crash_during_the_copy_loses_nothing(self):
        for victim in "reader", "server":
            self.setUp()
            self.insert(1, 2, 3)
            reader = self.open(mode="delete")
            self.assertEqual(reader.take_ids(1), ["1"])
            self.sql("insert into t values (4); delete from t where id = 4")
            if victim == "server":
                self.server.kill()
                self.server.start()
                with self.assertRaisesRegex(OutboxError, "connection lost"):
                    reader.take(1)
            self.crash(reader)
            reader = self.open(mode="delete")
            self.assertEqual(reader.take_ids(3), ["2", "3", "4"])
            reader.kill()

    def test_the_copy_is_repeated_until_its_last_row_is_acknowledged(self):
        self.insert(1)
        reader = self.open()
        for _ in range(3):
            self.assertEqual(poll(reader.ids), ["1"])
        self.crash(reader)
        self.assertEqual(self.open().take_ids(1), ["1"])

    def test_slot_creation_outlasts_a_long_transaction(self):
        slow = self.transaction("insert into t values (1)")
        reader = self.open()
        self.assertEqual(reader.ids(), [])
        self.assertGreater(reader.call("backlog")["lag_ms"], 0)
        with self.assertRaisesRegex(OutboxError, "still being created"):
            self.open()
        slow.execute("commit")
        self.assertEqual(reader.take_ids(1), ["1"])

    def test_an_idle_table_retains_no_wal(self):
        reader = self.streaming()
        self.sql("create database other")
        self.sql("create table noise as select generate_series(1, 50000)",
                 database="other")
        position = self.wal_position()
        self.assertGreater(reader.call("backlog")["retained"], 1 << 20)
        self.assertTrue(poll(
            lambda: not reader.read() and self.has_confirmed(position)))

        def retains_little():
            self.sql("checkpoint")
            reader.read()
            return reader.call("backlog")["retained"] < 1 << 20
        self.assertTrue(poll(retains_little))

    if os.environ.get("POSTRIDER_LONG"):
        def test_a_frozen_reader_loses_the_slot_on_a_server_without_timeout(
                self):
            self.streaming(
                url=self.server.url + "?options=-cwal_sender_timeout%3D0")
            time.sleep(60)
            self.await_disconnection()

    def test_a_blocked_reader_notices_a_server_shutdown(self):
        reader = self.streaming()
        self.insert(1)
        poll(reader.ids)
        self.server.process.send_signal(signal.SIGINT)
        with self.assertRaises(OutboxError):
            poll(lambda: not reader.read(rows=1))
        reader.kill()
        self.server.process.wait(60)
        self.server.start()
        self.assertEqual(self.open().take_ids(1), ["1"])

    def test_large_tables_and_transactions_are_not_held_in_memory(self):
        fill = ("insert into t select n, repeat('x', 100000) "
                "from generate_series(%s, %s) as n")
        self.sql(fill, 1, 1500)
        reader = self.open()
        self.sql(fill, 1501, 3000)
        self.assertEqual(reader.call("drain", count=3000), ["1", "3000"])
        self.assertLess(reader.peak_megabytes(), 80)

    def test_interrupt_ends_a_read(self):
        reader = self.streaming()
        with self.assertRaisesRegex(OutboxError, "connection lost"):
            reader.read(interrupt_after_ms=10)
            reader.read()


if __name__ == "__main__":
    unittest.main()
