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
        self.resume_and_expect_order()

    def resume_and_expect_order(self):
        self.post(self.paused + "/resume")
        self.wait(lambda: len(self.requests) == 4)
        self.assertEqual(
            [(request.number, request.headers["X-Postrider-Stream-Sequence"])
             for request in self.requests], [(n, str(n)) for n in range(1, 5)])

    def test_by_a_late_commit(self):
        with closing(psycopg2.connect(self.db)) as producer, producer:
            producer.cursor().execute(
                """select postrider.publish(%s, 'paused', '{"n": 2}')""",
                [self.tenant])
            self.publish([1], "other")
            self.wait(self.numbers)
        self.expect_order()

    def commit_before_numbering(self, first):
        """Events 1 to 3 commit after 4 was read, and before it is numbered."""
        [(function,)] = sql(self.db, "select pg_get_functiondef("
                            "'postrider.number_in_order'::regproc)")
        self.addCleanup(sql, self.db, function)
        sql(self.db, function.replace(
            "\nbegin\n", "\nbegin perform pg_advisory_xact_lock_shared(1);\n"))
        with closing(psycopg2.connect(self.db)) as producer, producer:
            cursor = producer.cursor()
            cursor.execute("select pg_advisory_xact_lock(1)")
            for number, name in enumerate([first, "paused", "paused"], 1):
                cursor.execute("select postrider.publish(%s, %s, %s)",
                               (self.tenant, name, f'{{"n": {number}}}'))
            self.publish([4], "other")
            self.wait(lambda: sql(
                self.db, "select 1 from pg_locks where not granted and "
                f"{producer.get_backend_pid()} = any(pg_blocking_pids(pid))"))
        self.wait(lambda: not sql(
            self.db, "select 1 from postrider.delivery where sequence is null"))
        self.resume_and_expect_order()

    def test_not_by_a_commit_just_before_numbering(self):
        self.commit_before_numbering("other")

    def test_nor_if_that_commit_starts_with_a_fifo_member(self):
        self.member("fifo", "fifo")
        self.commit_before_numbering("fifo")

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
