"""Strict ordering: blocking, the gap timeout and what an operator can do."""
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from empty_queue_case import own_database
from harness import sql
from strict_case import DEFERRALS, GAP_TIMEOUTS, StrictCase


class Strict(StrictCase):
    @own_database
    def test_followers_wait_without_attempts_or_polling(self):
        path, head = self.block()
        self.send(4)
        self.wait_blocked(3)
        versions = "select id, xmin::text from postrider.delivery order by id"
        before = sql(self.db, versions)
        time.sleep(1.5)
        self.assertEqual(sql(self.db, versions), before)
        self.assertEqual(self.increase(DEFERRALS), 3)
        self.assertEqual(self.numbers(), [1])

        queued = self.api.call("GET", "/v1/deliveries?state=queued")["data"]
        self.assertEqual(
            [(row["state"], row.get("next_attempt_at")) for row in queued],
            [("queued", None)] * 3)
        self.assertEqual(
            sql(self.db, "select state, due_at is null from "
                         "postrider.delivery_status order by delivery"),
            [("retrying", False)] + [("queued", True)] * 3)
        health = self.api.call("GET", f"{path}/health")
        self.assertEqual((health["limited_by"], health["blocked_by"]),
                         ("ordering", self.requests[0].id))
        self.wait(lambda: 1 < self.metric(
            "postrider_ordering_oldest_blocked_age_seconds") < 300)

        self.failing.clear()
        self.api.call("POST", f"{head}/retry")
        self.wait_empty()
        self.assertEqual([(r.number, r.attempt) for r in self.requests],
                         [(1, 0), (1, 1), (2, 0), (3, 0), (4, 0)])
        self.assertEqual(self.increase(GAP_TIMEOUTS), 0)

    def test_a_blocked_backlog_does_not_delay_other_streams(self):
        _, head = self.block(range(2, 1500), ordering_key="event")
        self.send(5000, key="other")
        self.wait(lambda: self.numbers("other"))
        self.failing.clear()
        self.api.call("POST", f"{head}/retry")
        self.wait_empty()
        self.assertEqual(self.numbers("k"), [1, *range(1, 1500)])

    def test_a_dead_letter_unblocks(self):
        self.endpoint(ordering="strict", retry="50ms 50ms",
                      gap_timeout_seconds=0)
        self.send(1, 2)
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, 1, 1, 2])

    def test_cancelling_the_head_unblocks(self):
        _, head = self.block()
        self.api.call("POST", f"{head}/cancel")
        # The cancellation itself makes the follower due, not the slow sweep.
        self.assertLess(self.blocked(), 2)
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, 2, 3])

    @own_database
    def test_a_head_that_is_deleted_by_hand_unblocks(self):
        self.block()
        sql(self.db, "delete from postrider.delivery where attempts = 1")
        self.restart()  # the sweep starts over, with this endpoint's partition
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, 2, 3])

    def test_changing_the_endpoint_unblocks(self):
        for change in ({"gap_timeout_seconds": 0.1}, {"ordering": "fifo"}):
            with self.subTest(change):
                self.requests.clear()
                path, _ = self.block(range(2, 40))
                self.api.call("PATCH", path, change)
                self.wait(lambda: self.count() == 1)
                self.assertEqual(self.numbers(), list(range(1, 40)))
                self.api.call("DELETE", path)

    @own_database
    def test_a_change_unblocks_what_is_blocked_before_it_commits(self):
        sql(self.db, """
            create function stall() returns trigger language plpgsql
            set lock_timeout = 0 as $$
            begin perform pg_advisory_xact_lock(1); return null; end $$;
            create trigger stall after insert on postrider.audit_log
            execute function stall()""")
        for change in ({"gap_timeout_seconds": 0.1}, {"ordering": "fifo"}):
            with (self.subTest(change), ThreadPoolExecutor() as pool,
                  closing(psycopg2.connect(self.db)) as other):
                self.requests.clear()
                path = self.endpoint(ordering="strict", retry="1h",
                                     gap_timeout_seconds=0)
                self.send(1)
                self.wait(lambda: self.count("attempts = 1"))
                other.cursor().execute("select pg_advisory_xact_lock(1)")
                patch = pool.submit(self.api.call, "PATCH", path, change)
                self.wait(lambda: sql(self.db, """
                    select from pg_stat_activity where wait_event = 'advisory'
                      and datname = current_database()"""))
                self.send(2, 3)
                self.wait(lambda: self.count("blocked_at is not null") == 2)
                other.rollback()
                patch.result()
                self.wait(lambda: self.count() == 1)
                self.assertEqual(self.numbers(), [1, 2, 3])
                self.api.call("DELETE", path)
                self.wait_empty()

    def test_what_stays_blocked_after_a_change_counts_as_lag(self):
        path, _ = self.block()
        sql(self.db, """
            update postrider.endpoint set ordering = 'fifo';
            update postrider.delivery
            set blocked_at = now() - interval '1 min'
            where blocked_at is not null""")
        self.assertGreater(
            self.api.call("GET", f"{path}/health")["lag_seconds"], 59)

    def test_the_gap_timeout_ends_the_block_once(self):
        self.endpoint(ordering="strict", retry="1h", gap_timeout_seconds=1.5)
        began = time.monotonic()
        self.send(1, 2, 3)
        self.wait(lambda: self.count() == 1)
        self.assertGreater(self.requests[1].at - began, 1.5)
        deferrals = self.increase(DEFERRALS)
        self.send(4)
        self.wait(lambda: self.count() == 1)
        self.assertEqual(self.numbers(), [1, 2, 3, 4])
        self.assertEqual(self.increase(DEFERRALS), deferrals)
        self.assertEqual(self.increase(GAP_TIMEOUTS), 1)

    @own_database
    def test_new_values_wait_for_older_nodes(self):
        path = self.endpoint()
        sql(self.db, "insert into postrider.node (id, name, lease_ms) "
                     "values (gen_random_uuid(), 'old', 600000)")
        for change in ({"ordering": "strict"}, {"order_group": "g"},
                       {"ordering_key": "json:/id"}, {"commit_order": True},
                       {"stream_sequence": True}, {"format": "envelope"},
                       {"profile": "shop"}):
            response = self.api.request("PATCH", path, change)
            self.assertEqual((response.status, response.json()["code"]),
                             (409, "upgrade_in_progress"), change)
        self.api.call("PATCH", path, self.api.call("GET", path))


if __name__ == "__main__":
    unittest.main()
