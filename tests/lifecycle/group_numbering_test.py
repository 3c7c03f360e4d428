"""A paused member keeps its order after its group's counter has passed it."""
import unittest
from contextlib import closing

import psycopg2
from harness import sql
from lifecycle_case import LifecycleCase


class PassedMember(LifecycleCase):
    def setUp(self):
        super().setUp()
        self.member("other")
        self.paused = self.member("paused")
        self.post(self.paused + "/pause")

    def member(self, name, ordering="strict"):
        return self.endpoint(name, order_group="g", ordering=ordering,
                             stream_sequence=True)

    def publish_blocked(self, number):
        """Returns once the other member's delivery has been numbered."""
        self.publish([number], "other")
        self.wait(lambda: sql(self.db, "select state from postrider.delivery "
                              "order by id desc limit 1") == [("retrying",)])

    def expect_order(self):
        """Event 2 is held, and the later delivery of event 1 has a number."""
        self.publish([3], "paused")
        self.publish_blocked(4)
        self.post(self.paused + "/resume")
        self.wait(lambda: len(self.requests) == 4)
        self.assertEqual(
            [(request.number, request.headers["X-Postrider-Stream-Sequence"])
             for request in self.requests], [(n, str(n)) for n in range(1, 5)])

    def test_by_a_late_commit(self):
        with closing(psycopg2.connect(self.db)) as producer, producer:
            producer.cursor().execute(
                """select postrider.publish('acme', 'paused', '{"n": 2}')""")
            self.publish([1], "other")
            self.wait(self.numbers)
        self.expect_order()

    def test_by_a_fifo_member(self):
        self.member("fifo", "fifo")
        self.publish([2], "paused")
        self.publish([1], "fifo")
        self.wait(self.numbers)
        self.expect_order()

    def test_while_it_had_no_numbers(self):
        self.api.call("PATCH", self.paused, {"stream_sequence": False})
        self.publish([2], "paused")
        self.publish_blocked(1)
        self.api.call("PATCH", self.paused, {"stream_sequence": True})
        self.expect_order()


if __name__ == "__main__":
    unittest.main()
