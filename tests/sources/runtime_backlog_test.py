"""In a backlog, reading, publishing and marking overlap and keep the order."""
import signal
import unittest
from contextlib import closing

import psycopg2
from backlog_case import SLOW_MARK, BacklogCase
from harness import sql
from runtime_case import OUTBOX
from source_server import SourceServer

SHORT_LEASE = "delivery.lease=4s", "http.timeout=1s", "http.connect_timeout=1s"


class Backlog(BacklogCase):
    def hold(self, statement):
        holder = self.enterContext(closing(psycopg2.connect(self.app)))
        holder.cursor().execute(statement)
        return holder

    def test_another_node_continues_after_a_crash_between_commit_and_mark(self):
        ids = self.insert_numbered(1, 4200)
        sql(self.app, SLOW_MARK)
        holder = self.hold("select pg_advisory_xact_lock(1)")
        node = self.relay(*SHORT_LEASE)
        self.eventually(lambda: len(self.events()), 3000)
        self.assertEqual(self.pending(), ids[1000:])
        node.stop(signal.SIGKILL)
        holder.rollback()
        self.relay(*SHORT_LEASE, name="b")
        self.eventually(self.pending, [])
        self.assertEqual(self.events(), ids)

    def test_rows_before_a_locked_row_are_marked(self):
        ids = self.insert_numbered(1, 3200)
        holder = self.hold("select from outbox where id = '2001' for update")
        node = self.relay()
        self.eventually(self.pending, ids[2000:])
        self.assertEqual(self.events(), ids[:2000])
        holder.rollback()
        self.expect_each_row_once(node, ids)

    def stop_and_resume_at_a_failed_row(self, node):
        ids = [str(n) for n in range(4200)]
        self.insert(*({"id": one, "tenant": "late" if one == "2999" else None}
                      for one in ids))
        self.eventually(lambda: node.status().get("state"), "blocked")
        self.assertEqual(self.events(), ids[:2999])
        self.assertEqual(self.pending(), ids[2999:])
        sql(self.app, "update outbox set tenant = null where id = '2999'")
        self.expect_each_row_once(node, ids)

    def test_a_strict_table_stops_at_a_failed_row(self):
        self.stop_and_resume_at_a_failed_row(self.relay(strict=True))

    def test_a_strict_stream_stops_at_a_failed_row(self):
        self.app = self.stack.enter_context(SourceServer()).url
        sql(self.app, OUTBOX)
        node = self.relay(strict=True, kind="postgresql-replication",
                          mode="mark")
        self.eventually(lambda: sql(
            self.app, "select slot_name from pg_replication_slots"),
            [("postrider_shop",)])
        self.stop_and_resume_at_a_failed_row(node)


if __name__ == "__main__":
    unittest.main()
