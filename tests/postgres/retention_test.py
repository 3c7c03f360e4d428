"""Retention while readers never leave the tables unlocked."""
import time
import unittest

from fixtures import PUBLISH, installed, metric, transaction
from harness import node, poll, sql

READ = "select from postrider.event, postrider.attempt"
EXPIRING = ("retention.every=1s", "retention.events=30d",
            "retention.attempts=30d", "retention.dead_letters=30d")


class Retention(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(installed())
        sql(self.db, """select postrider.make_partition(parent, '2020-01-02')
                        from unnest(array['event', 'attempt']) as parent""")

    def old_tables(self):
        return [name for (name,) in sql(self.db, """
            select tablename from pg_tables where tablename ~ '_2020....$'""")]

    def start_reader(self):
        reader = transaction(self.db, READ)
        self.addCleanup(reader.close)
        return reader

    def test_makes_progress_under_overlapping_readers(self):
        readers = [self.start_reader()]

        def dropped():
            readers.append(self.start_reader())
            sql(self.db, "set lock_timeout = '20s'; " + PUBLISH)
            # Each reader must outlast the lock wait of a drop.
            time.sleep(0.5)
            readers.pop(0).close()
            return not self.old_tables()

        with node(self.db, *EXPIRING) as (_, admin):
            self.assertTrue(poll(dropped))
            self.assertGreater(
                metric(admin, "postrider_retention_blocked_total"), 0)
            self.assertEqual(
                metric(admin, "postrider_retention_failures_total"), 0)

    def test_another_node_finishes_a_detach_but_spares_archives(self):
        sql(self.db, """select postrider.make_partition('event', '2020-01-01');
            alter table postrider.event
              detach partition postrider.event_20200101""")
        reader = self.start_reader()
        with node(self.db, *EXPIRING) as (_, admin):
            pending = "select 1 from pg_inherits where inhdetachpending"
            self.assertTrue(poll(lambda: len(sql(self.db, pending)) == 2))
            self.assertIn(f"blocked by pid {reader.info.backend_pid} ",
                          admin.log.read_text())
            overdue = 'postrider_retention_overdue_seconds{table="event"}'
            self.assertEqual(metric(admin, overdue), 86400)
        reader.close()
        with node(self.db, "retention.every=1s"):
            poll(lambda: len(self.old_tables()) < 2)
        self.assertEqual(self.old_tables(), ["event_20200101"])


if __name__ == "__main__":
    unittest.main()
