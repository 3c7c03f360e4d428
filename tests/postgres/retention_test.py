"""Retention while readers never leave the tables unlocked."""
import subprocess
import time
import unittest

from fixtures import PUBLISH, installed, metric, transaction
from harness import BINARY, environment, node, poll, sql

READ = "select from postrider.event, postrider.attempt"
EXPIRING = ("retention.every=1s", "retention.events=30d",
            "retention.attempts=30d", "retention.dead_letters=30d")
CANCELLED = """
insert into postrider.event (id, tenant, kind, type, key, content_type,
                             deliveries, payload)
select postrider.uuid_at('2020-01-02 12:00Z'::timestamptz + n * interval '1 s'),
       't', 'event', 'a', n, 'text/plain', 1, ''
from generate_series(1, 9) as n;
insert into postrider.attempt (delivery, endpoint, event, duration_ms,
  partition, number, sent, final, outcome, reason, started_at)
select 1, 1, id, 0, 1, 0, false, true, 'cancelled', 'evicted', now()
from postrider.event where key = '1'"""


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

    def test_reduces_a_day_to_a_cancellation_that_can_be_purged(self):
        sql(self.db, "select postrider.make_partitions(1);" + CANCELLED)
        with node(self.db, *EXPIRING) as (api, admin):
            self.assertTrue(poll(lambda: (
                "2020-01-02 for a retryable cancellation (evicted); the day "
                "is reduced" in admin.log.read_text())))
            self.assertEqual(
                sql(self.db, "select key from postrider.event"), [("1",)])
            overdue = 'postrider_retention_overdue_seconds{table="event"}'
            self.assertTrue(poll(lambda: metric(admin, overdue) == 0))
            doctor = subprocess.run(
                [BINARY, "doctor", "--json"], env=environment(self.db),
                capture_output=True, text=True, check=False)
            self.assertIn('"name":"retention","result":"ok"', doctor.stdout)
            api.call("POST", "/v1/dead-letters/purge",
                     {"reason": "evicted", "expect_count": 1})
            self.assertTrue(poll(lambda: not self.old_tables()))


if __name__ == "__main__":
    unittest.main()
