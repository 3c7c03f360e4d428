"""The replication reader on a server with synchronous standbys."""
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from harness import poll
from outbox_probe import OutboxError
from psycopg2.extras import LogicalReplicationConnection
from replication_case import ReplicationTest

NAMES = "synchronous_standby_names"
OURS = "postrider source probe"


class Standbys(ReplicationTest):
    # Only the commits of `unconfirmed` wait.
    server_settings = ("synchronous_commit=local",)

    def setUp(self):
        super().setUp()
        self.pool = self.enterContext(ThreadPoolExecutor())
        self.addCleanup(self.server.configure, NAMES, "")

    def waiting_commits(self):
        return len(self.sql(
            "select from pg_stat_activity where wait_event = 'SyncRep'"))

    def unconfirmed(self, statement):
        self.pool.submit(self.sql, f"set synchronous_commit = on; {statement}")
        self.assertTrue(poll(self.waiting_commits))

    def server_would_choose(self, name):
        with closing(psycopg2.connect(
                self.server.url, application_name=name,
                connection_factory=LogicalReplicationConnection)) as client:
            cursor = client.cursor()
            cursor.start_replication_expert(
                f"START_REPLICATION PHYSICAL {self.flushed}")
            cursor.send_feedback(flush_lsn=1, force=True)
            return poll(lambda: self.sql(
                "select sync_priority > 0 from pg_stat_replication where "
                "pid = %s and flush_lsn is not null",
                client.info.backend_pid))[0][0]

    def test_refuses_exactly_the_names_that_the_server_matches(self):
        self.flushed = self.sql("select pg_current_wal_flush_lsn()")[0][0]
        verdicts = set()
        for name, setting in (
                (OURS, "*"), (OURS, '"*"'), (OURS, "a,*"), (OURS, "2(a,*)"),
                (OURS, "FIRST 1 (*)"), (OURS, "any 2 ( a ,\t* )"),
                (OURS, '"(", "PostRider Source Probe"'), (OURS, '"a,*"'),
                (OURS, "postrider, source, probe"), ("Relay", "a, rELAY"),
                ("relay", "relay2"), ("1", "1 (a)"), ("1", "1"),
                ("any", "ANY 1 (a)"), ('a"b', '1 ("a""b")'), ("b", '"a""b"'),
                ("x" * 70, "x" * 63)):
            with self.subTest(name=name, setting=setting):
                self.server.configure(NAMES, setting)
                query = "" if name == OURS else f"?application_name={name}"
                problems = self.problems(url=self.server.url + query)
                chosen = self.server_would_choose(name)
                verdicts.add(chosen)
                self.assertEqual([NAMES in one for one in problems],
                                 [True] if chosen else [])
        self.assertEqual(verdicts, {True, False})

    def test_creates_no_slot_while_it_matches(self):
        self.server.configure(NAMES, "*")
        self.assert_problem(NAMES)
        self.assertEqual(self.slots(), [])

    def test_confirms_no_commit_after_the_setting_changes(self):
        reader = self.streaming()
        self.insert(1)
        position = self.wal_position()
        reader.take(1)
        self.assertTrue(poll(
            lambda: not reader.read() and self.has_confirmed(position)))
        self.server.configure(NAMES, "*")
        # Even a stalled reader does not displace a real standby.
        self.assertEqual(self.sql("select sync_state from pg_stat_replication"),
                         [("async",)])
        self.unconfirmed("delete from t")
        with self.assertRaisesRegex(OutboxError, NAMES + ".*MiB of WAL"):
            poll(reader.read)
        self.crash(reader)
        self.assertEqual(self.waiting_commits(), 1)
        self.insert(2)
        self.server.configure(NAMES, "")
        self.assertEqual(self.open().take_ids(1), ["2"])

    def test_holds_rows_back_until_their_commit_is_visible(self):
        reader = self.streaming(mode="mark")
        self.server.configure(NAMES, "absent")
        self.insert(1)
        self.unconfirmed("begin; savepoint s; insert into t values (2); commit")
        self.insert(3)
        self.assertEqual(reader.take_ids(1), ["1"])
        self.assertTrue(poll(lambda: reader.call("backlog")["lag_ms"]))
        self.assertEqual(reader.ids(), [])
        self.server.configure(NAMES, "")
        self.assertEqual(reader.take_ids(2), ["2", "3"])
        self.assertEqual(self.sql("select count(done) from t"), [(3,)])

    def test_the_copy_waits_for_an_unconfirmed_commit_in_its_snapshot(self):
        def await_blocking(cursor):
            self.assertTrue(poll(lambda: self.sql(
                "select from pg_stat_activity where %s = any "
                "(pg_blocking_pids(pid))", cursor.connection.info.backend_pid)))

        # Creating a slot waits for two generations of transactions.
        self.server.configure(NAMES, "absent")
        first = self.transaction("select pg_current_xact_id()")
        reader = self.open()
        await_blocking(first)
        second = self.transaction("select pg_current_xact_id()")
        first.execute("commit")
        await_blocking(second)
        self.unconfirmed("insert into t values (1)")
        second.execute("commit")
        self.assertTrue(poll(lambda: self.has_confirmed("0/1")))
        for _ in range(5):
            self.assertEqual(reader.ids(), [])
        self.server.configure(NAMES, "")
        self.assertEqual(reader.take_ids(1), ["1"])


if __name__ == "__main__":
    unittest.main()
