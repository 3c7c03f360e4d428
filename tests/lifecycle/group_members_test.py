"""Order groups whose members fail, recover, join or disagree on settings."""
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from empty_queue_case import own_database
from harness import TIMEOUT, sql
from lifecycle_case import LifecycleCase


class GroupCase(LifecycleCase):
    def setUp(self):
        super().setUp()
        self.statuses = {}
        # The response to event 0 waits for this.
        self.release = threading.Event()
        self.addCleanup(self.release.set)

    def respond(self, request):
        if request.number == 0:
            self.release.wait(TIMEOUT)
        return self.statuses.get(request.number, 204)

    def member(self, name, **fields):
        return self.endpoint(name, order_group="g", retry="1h", **fields)

    def health_rows(self, columns):
        return sql(self.db, f"select {columns} from postrider.endpoint_health "
                            f"where {self.own}")

    def start(self, name):
        """Returns the delivery of event 0, once it is in flight."""
        delivery = self.api.only_delivery(self.publish([0], name)[0])
        self.wait(lambda: 0 in self.numbers())
        return delivery

    def expect(self, numbers):
        time.sleep(2)  # for the owner to do what it must not
        self.release.set()
        self.wait(lambda: len(self.requests) >= len(numbers))
        self.assertEqual(self.numbers(), numbers)


class Members(GroupCase):
    def test_a_throttled_member_waits_for_the_others(self):
        self.statuses[9] = 429
        self.member("a")
        self.member("b")
        self.wait_state(self.api.only_delivery(self.publish([9], "b")[0]),
                        "retrying")
        self.start("a")
        self.publish([1], "a")
        self.publish([2], "b")
        self.expect([9, 0, 1, 2])

    def test_enabling_a_healthy_member_keeps_its_place(self):
        first = self.member("a")
        self.member("b")
        self.start("a")
        self.publish([1], "a")
        self.publish([2], "b")
        self.post(first + "/enable")
        self.expect([0, 1, 2])

    def test_the_others_wait_as_soon_as_a_member_is_back(self):
        first = self.member("a")
        self.member("b")
        toggles = [("/pause", "/resume"), ("/disable", "/enable")] * 4
        for index, (off, on) in enumerate(toggles):
            self.post(first + off)
            self.post(first + on)
            self.publish([2 * index + 1], "a")
            self.publish([2 * index + 2], "b")
            self.wait(lambda sent=2 * index + 2: len(self.requests) == sent)
        self.assertEqual(self.numbers(), list(range(1, 17)))

    def test_a_new_member_starts_without_a_handover(self):
        for name in "abcd":
            self.member(name)
        self.assertEqual(self.health_rows("*"), [])

    def test_the_longest_gap_timeout_applies_to_all(self):
        self.statuses[1] = 503
        unlimited = self.member("a", ordering="strict", gap_timeout_seconds=0)
        self.member("b", ordering="strict", gap_timeout_seconds=1)
        for number, name in enumerate("aba", 1):
            self.publish([number], name)
        self.wait(self.numbers)
        self.expect([1])
        self.api.call("PATCH", unlimited, {"gap_timeout_seconds": 2})
        self.wait(lambda: self.numbers() == [1, 2, 3])

    def test_retry_after_blocks_a_strict_group_only_behind_a_delivery(self):
        self.statuses[1] = 429, {"Retry-After": 3600}, b""
        throttled = self.member("a", ordering="strict")
        other = self.member("b", ordering="strict")
        first = self.api.only_delivery(self.publish([1], "a")[0])
        self.wait_state(first, "retrying")
        for number, name in enumerate("bab", 2):
            self.publish([number], name)
        self.wait(lambda: self.get(other + "/health").get("blocked_by"))
        self.post(first + "/cancel")
        self.expect([1, 2])
        self.post(throttled + "/enable")
        self.wait(lambda: self.numbers() == [1, 2, 3, 4])

    def test_a_retry_numbers_no_delivery_out_of_turn(self):
        self.member("a", stream_sequence=True)
        paused = self.member("b", stream_sequence=True)
        self.post(paused + "/pause")
        self.start("a")
        self.publish(range(1, 300), "a")  # more than is prefetched
        last = self.api.only_delivery(self.publish([300, 301], "b")[1])
        self.post(last + "/cancel")
        self.wait_state(last, "cancelled")
        self.post(last + "/retry")
        time.sleep(1)  # for the owner to read it
        self.post(paused + "/resume")
        self.release.set()
        self.wait(lambda: len(self.requests) == 302)
        self.assertEqual(
            {request.number: int(request.headers["X-Postrider-Stream-Sequence"])
             for request in self.requests}, {n: n + 1 for n in range(302)})


class Joins(GroupCase):
    """The group's partition belongs to another node."""
    settings = ("http.timeout=30s", "delivery.lease=35s",
                "delivery.heartbeat=200ms")
    workers = ("worker", "second")

    def join(self, endpoint):
        for member in self.endpoint_elsewhere("owner"), endpoint:
            self.api.call("PATCH", member, {"order_group": "g"})

    def hold_in_flight(self, endpoint):
        delivery = self.start("a")
        self.post(endpoint + "/pause")
        self.wait_state(delivery, "held")
        return delivery

    def test_a_held_request_is_recorded_despite_a_join_and_a_cancellation(self):
        endpoint = self.endpoint()
        delivery = self.hold_in_flight(endpoint)
        self.join(endpoint)
        self.post(delivery + "/cancel")
        self.expect([0])
        self.wait_state(delivery, "succeeded")

    def test_a_held_request_is_not_repeated_after_a_join(self):
        endpoint = self.endpoint()
        self.hold_in_flight(endpoint)
        self.join(endpoint)
        self.post(endpoint + "/resume")
        self.expect([0])

    @own_database
    def test_a_request_that_starts_during_a_join_is_not_repeated(self):
        endpoint = self.endpoint()
        # Stops the join after it has found the endpoint idle.
        sql(self.db, """
            create function stall() returns trigger language plpgsql as
              'begin perform pg_advisory_xact_lock(1); return new; end';
            create trigger stall before insert on postrider.endpoint_health
              for each row execute function stall()""")
        with ThreadPoolExecutor() as pool, \
                closing(psycopg2.connect(self.db)) as blocker:
            blocker.cursor().execute("select pg_advisory_lock(1)")
            joined = pool.submit(self.join, endpoint)
            self.wait(lambda: sql(self.db, """
                select 1 from pg_stat_activity
                where %s = any(pg_blocking_pids(pid))""",
                                  blocker.get_backend_pid()))
            self.start("a")
        joined.result()
        self.publish([1])
        self.expect([0, 1])

    def test_enable_does_not_shorten_a_join(self):
        endpoint = self.endpoint()
        self.start("a")
        self.join(endpoint)
        self.post(endpoint + "/enable")
        self.expect([0])

    def test_disable_during_a_join_records_the_response(self):
        endpoint = self.endpoint()
        delivery = self.start("a")
        self.join(endpoint)
        self.post(endpoint + "/disable")
        self.expect([0])
        self.wait_state(delivery, "succeeded")

    def test_a_join_waits_for_the_configured_timeout(self):
        endpoint = self.endpoint()
        self.start("a")
        before = time.time()
        self.join(endpoint)
        [(until,)] = self.health_rows("extract(epoch from max(not_before))")
        self.assertGreater(until, before + 30)


if __name__ == "__main__":
    unittest.main()
