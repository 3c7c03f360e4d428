"""A write transaction that stays open while much is delivered."""
import unittest
from contextlib import closing

import psycopg2

from harness import sql
from ordering_case import OrderingCase

FINISHED = 20_000


class LongTransaction(OrderingCase):
    def begin(self):
        connection = self.enterContext(closing(psycopg2.connect(self.db)))
        connection.cursor().execute("select pg_current_xact_id()")
        return connection

    def leave_dead_rows(self):
        sql(self.db, """
            insert into postrider.delivery
              (endpoint, stream, deadline, event, size, partition)
            select 0, 0, now(), gen_random_uuid(), 2, g %% 256
            from generate_series(1, %s) g;
            delete from postrider.delivery where endpoint = 0""", FINISHED)

    def deliver_much(self, number):
        """Leaves dead rows, and returns once `number` has arrived."""
        self.leave_dead_rows()
        self.send(number, name="ordered")
        self.wait(lambda: number in self.numbers())

    def test_the_reader_goes_on_once_it_knows_that_nothing_was_published(self):
        # The reader would look for late rows among the ids that commit_order
        # has to wait for.
        self.endpoint("ordered", ordering="strict", commit_order=True)
        self.endpoint("a")
        job = self.begin()
        self.send(1)
        self.wait(lambda: self.numbers() == [1])
        self.leave_dead_rows()
        self.send(2, name="ordered")
        # The reader may have asked who has published just before the end of
        # that gap, and asks again only after many further ids.
        self.leave_dead_rows()
        self.wait(lambda: self.numbers() == [1, 2])
        self.send(3, connection=job)
        job.commit()
        self.wait(lambda: self.numbers() == [1, 2, 3])

    def test_its_deliveries_precede_what_follows_its_commit(self):
        self.endpoint("ordered")
        self.endpoint("a", ordering="strict")
        job = self.begin()
        self.send(1, connection=job)
        self.deliver_much(100)
        self.send(2, connection=job)
        self.deliver_much(101)
        job.commit()
        self.send(3)
        self.wait_empty()
        self.assertEqual(self.numbers(), [100, 101, 1, 2, 3])

    def test_metrics_outlive_a_sampling_query_that_times_out(self):
        job = self.begin()
        job.cursor().execute("lock table postrider.scheduled_delivery")
        self.wait(lambda: self.metric(
            "postrider_database_oldest_snapshot_age_seconds") > 1)
        self.assertIn('postrider_deliveries{state="queued"}', self.metrics())


if __name__ == "__main__":
    unittest.main()
