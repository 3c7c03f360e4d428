"""Order groups: shared streams, failing members, and joining a group."""
import random
import threading
import unittest
from contextlib import closing

import psycopg2

from empty_queue_case import own_database
from ordering_case import OrderingCase


def mixed(count, names="abc"):
    """Events in runs, some of which are longer than an endpoint's prefetch."""
    dice = random.Random(count)
    types = []
    while len(types) < count:
        types += dice.choice(names) * dice.choice((1, 1, 1, 2, 5, 200))
    return [(n, name, "k") for n, name in enumerate(types[:count])]


class Groups(OrderingCase):
    def members(self, names="abc", **fields):
        return [self.endpoint(name, order_group="app", **fields)
                for name in names]

    def succeeded(self, path):
        return [r.number for r in self.requests
                if r.path == path and r.status == 204]

    def test_a_backlog_keeps_its_order_across_members(self):
        self.members()
        self.publish(mixed(3000))
        self.wait_empty()
        self.assertEqual(self.numbers(), list(range(3000)))

    def test_a_failed_first_attempt_keeps_the_order_of_the_others(self):
        self.respond = lambda r: 500 if r.number % 20 == r.attempt else 204
        self.members(retry="50ms 50ms 50ms")
        self.publish(mixed(400))
        self.wait_empty()
        self.assertEqual([r.number for r in self.requests if r.attempt == 0],
                         list(range(400)))

    def test_a_failing_member_does_not_stall_the_others(self):
        finished = threading.Event()
        self.addCleanup(finished.set)

        def hang():
            finished.wait()
            return 500

        events = [(n, "ab"[n % 2], "k") for n in range(600)]
        for name, fail in (
                ("error", lambda: 503), ("timeout", hang),
                ("throttle", lambda: 429),
                ("retry-after", lambda: (429, {"Retry-After": 3600}))):
            with self.subTest(name):
                self.requests.clear()
                self.respond = lambda r, f=fail: f() if r.path == "/a" else 204
                paths = self.members("a", timeout_seconds=1) + self.members("b")
                self.publish(events)
                self.wait(lambda: len(self.succeeded("/b")) == 300)
                self.assertEqual(self.succeeded("/b"), list(range(1, 600, 2)))
                self.assertLess(len(self.requests), 350)
                for path in paths:
                    self.api.call("DELETE", path)

    def fail_after_leaving(self, *events):
        """Endpoint a leaves its strict group while it sends event 0.

        Returns the function that lets this request fail.
        """
        fails = {"/a": threading.Event(), "/b": threading.Event()}
        for event in fails.values():
            self.addCleanup(event.set)
        self.respond = lambda r: (
            500 if r.number == 0 and fails[r.path].wait() else 204)
        first, _ = self.members("ab", ordering="strict", ordering_key="event",
                                retry="1h", gap_timeout_seconds=0)
        # Its request keeps b active in the group.
        self.publish([(0, "b", "x"), (0, "a", "k"), *events])
        self.wait(lambda: len(self.requests) == 2)
        self.api.call("PATCH", first, {"order_group": None})
        self.send(9, key="y")
        self.wait(lambda: 9 in self.numbers())
        return fails["/a"].set

    def check_still_blocks(self):
        self.wait(lambda: self.blocked() or 1 in self.numbers())
        self.assertEqual(self.numbers("k"), [0])

    def test_a_failure_blocks_the_waiting_rows_of_a_member_that_has_left(self):
        self.fail_after_leaving((1, "a", "k"))()
        self.check_still_blocks()

    @own_database
    def test_an_unrecorded_failure_blocks_a_member_that_has_left(self):
        fail = self.fail_after_leaving()
        with closing(psycopg2.connect(self.db)) as lock:
            lock.cursor().execute("update postrider.delivery set size = size")
            fail()
            self.wait(lambda: "status 500" in self.api.log.read_text())
            self.publish([(1, "a", "k"), (8, "a", "z")])
            self.wait(lambda: 8 in self.numbers())
        self.check_still_blocks()

    def test_a_member_that_becomes_strict_does_not_hide_a_failure(self):
        release = threading.Event()
        self.addCleanup(release.set)
        self.respond = lambda r: (
            500 if r.number == 0 else release.wait() and 204)
        fields = {"ordering_key": "event", "gap_timeout_seconds": 0}
        self.members("a", ordering="strict", retry="1h", **fields)
        second, = self.members("b", ordering="fifo", **fields)
        self.send(0)
        self.wait(lambda: self.count("state = 'retrying'") == 1)
        self.send(1, name="b")
        self.wait(lambda: 1 in self.numbers())
        self.api.call("PATCH", second, {"ordering": "strict"})
        self.publish([(2, "a", "k"), (8, "a", "z")])
        self.wait(lambda: 8 in self.numbers())
        release.set()
        self.wait(lambda: self.blocked() or 2 in self.numbers())
        self.assertEqual(self.numbers("k"), [0, 1])

    def test_a_strict_group_waits_for_a_failed_or_paused_member(self):
        self.respond = lambda r: 500 if (r.number, r.attempt) == (0, 0) else 204
        first, _ = self.members("ab", ordering="strict", ordering_key="event",
                                retry="1h", gap_timeout_seconds=0)
        self.publish([(0, "a", "k"), (1, "b", "k"), (2, "a", "k")])
        self.wait_blocked(2)
        self.api.call("POST", f"{first}/pause")
        self.publish([(3, "a", "x"), (4, "b", "x"), (5, "b", "y")])
        self.wait_blocked(3)
        self.wait(lambda: self.numbers() == [0, 5])
        self.api.call("POST", f"/v1/deliveries/{self.requests[0].id}/retry")
        self.api.call("POST", f"{first}/resume")
        self.wait_empty()
        self.assertEqual(self.numbers("k"), [0, 0, 1, 2])
        self.assertEqual(self.numbers("x"), [3, 4])

    def test_the_remedy_for_a_paused_member_is_to_resume_it(self):
        first, second = self.members("ab", ordering="strict")
        self.api.call("POST", f"{first}/pause")
        self.publish([(0, "a", "k"), (1, "b", "k")])
        self.wait_blocked(1)
        self.assertIn("Resume its endpoint",
                      self.api.call("GET", f"{second}/health")["remedy"])

    def test_tenants_do_not_share_a_group(self):
        self.respond = lambda r: 500 if r.path == "/a" else 204
        self.members("a", ordering="strict", gap_timeout_seconds=0, retry="1h")
        other = self.new_tenant()
        self.members("b", ordering="strict", tenant=other)
        self.send(1)
        self.api.call("POST", "/v1/events",
                      {"tenant": other, "type": "b", "payload": {"n": 2}})
        self.wait(lambda: self.succeeded("/b"))

    def test_an_endpoint_joins_with_its_retries_and_dead_letters(self):
        self.respond = lambda r: (
            {0: 400, 1: 500}.get(r.number, 204) if r.attempt == 0 else 204)
        self.members("a")
        # Joining pauses it for one request timeout.
        joining = self.endpoint("b", retry="1h", timeout_seconds=5)
        self.send(0, 1, name="b")
        self.wait(lambda: self.count() == self.count("attempts = 1") == 1)
        old = [request.id for request in self.requests]
        self.api.call("POST", f"{joining}/pause")
        self.send(2, name="b")
        self.api.call("PATCH", joining, {"order_group": "app"})
        self.api.call("POST", f"{joining}/resume")
        self.wait(lambda: self.count() == 1)

        self.requests.clear()
        for delivery in old:
            self.api.call("POST", f"/v1/deliveries/{delivery}/retry")
        self.wait_empty()
        self.assertCountEqual([request.id for request in self.requests], old)
        for delivery in old:
            found = self.api.call("GET", f"/v1/deliveries/{delivery}")
            self.assertEqual((found["state"], found["attempts"]),
                             ("succeeded", 2))

        self.requests.clear()
        self.publish([(n + 10, *rest) for n, *rest in mixed(600, "ab")])
        self.wait_empty()
        self.assertEqual(self.numbers(), list(range(10, 610)))

    def test_a_full_group_is_refused(self):
        self.members("a" * 100)
        response = self.api.request("PATCH", self.endpoint("b"),
                                    {"order_group": "app"})
        self.assertEqual((response.status, response.json()["code"]),
                         (409, "order_group_conflict"))

    def test_deleting_a_member_unblocks_a_strict_group(self):
        self.respond = lambda r: 500 if r.path == "/a" else 204
        first, _ = self.members("ab", ordering="strict", retry="1h",
                                gap_timeout_seconds=0)
        self.publish([(0, "a", "k"), (1, "b", "k")])
        self.wait_blocked(1)
        self.api.call("DELETE", first)
        self.wait(lambda: self.succeeded("/b") == [1])


if __name__ == "__main__":
    unittest.main()
