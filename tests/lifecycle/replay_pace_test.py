"""Every operation that sends again leaves room for live events."""
import threading
import unittest

from harness import poll_equal, sql
from lifecycle_case import LifecycleCase, in_seconds

COUNT = 60
FIRST_STEP = 4


class ReplayPace(LifecycleCase):
    settings = ("health.degraded_after=1000",)

    def setUp(self):
        self.status = 400
        self.open = threading.Event()
        self.open.set()
        super().setUp()
        self.addCleanup(self.open.set)

    def respond(self, request):
        if request.path == "/slow":
            self.open.wait(20)
        return self.status

    def fail_all(self, *names):
        """Dead-letters COUNT events at each new endpoint, and stalls /slow."""
        paths = [self.endpoint(name, types=["a"]) for name in names]
        self.publish(range(COUNT))
        poll_equal(self.states, {"failed": COUNT * len(names)})
        self.requests.clear()
        self.status = 204
        self.open.clear()
        return [path.split("/")[-1] for path in paths]

    def received(self, name):
        return [one.number for one in self.requests if one.path == "/" + name]

    def wait_for_steps(self, count):
        """Until the operation, which must keep running, has had more turns."""
        seen = set()

        def has_stepped():
            rows = sql(self.db, """
                select least(next_at, due_at) from postrider.operation
                where tenant = %s and state = 'running'""", self.tenant)
            self.assertTrue(rows, "everything was queued at once")
            seen.add(rows[0])
            return len(seen) > count
        self.wait(has_stepped)

    def expect_live_event_within(self, places):
        self.wait(lambda: self.received("slow"))
        self.wait_for_steps(2)
        self.publish([-1])
        self.open.set()
        self.wait(lambda: len(self.received("slow")) >= COUNT + 1)
        got = self.received("slow")
        self.assertLessEqual(got.index(-1), places)
        self.assertEqual([n for n in got if n >= 0], list(range(COUNT)))
        poll_equal(lambda: sql(
            self.db, "select state from postrider.operation where tenant = %s",
            self.tenant), [("done",)])

    def start_replay(self, **selection):
        return self.api.call("POST", "/v1/replays", {
            "filter": {"tenant": self.tenant, **selection},
            "rate_per_second": 10_000})

    def test_a_replay_to_one_endpoint(self):
        slow, = self.fail_all("slow")
        self.start_replay(endpoint=slow)
        self.expect_live_event_within(FIRST_STEP)

    def test_a_recovery(self):
        slow, = self.fail_all("slow")
        self.api.call("POST", f"/v1/endpoints/{slow}/recover", {})
        self.expect_live_event_within(FIRST_STEP)

    def test_a_svix_recovery(self):
        slow, = self.fail_all("slow")
        self.api.call(
            "POST", f"/api/v1/app/{self.tenant}/endpoint/{slow}/recover",
            {"since": in_seconds(-3600)})
        self.expect_live_event_within(2 * FIRST_STEP)

    def expect_independent_endpoints(self, status):
        self.fail_all("slow", "fast")
        started = self.start_replay(status=status)
        poll_equal(lambda: self.received("fast"), list(range(COUNT)))
        self.expect_live_event_within(FIRST_STEP)
        ended = self.get(f"/v1/operations/{started['id']}")
        self.assertEqual((ended["done"], ended["skipped"]), (2 * COUNT, 0))

    def test_a_slow_endpoint_does_not_stall_a_replay_of_deliveries(self):
        self.expect_independent_endpoints("failed")

    def test_a_slow_endpoint_does_not_stall_a_replay_of_events(self):
        self.expect_independent_endpoints("any")

    def test_a_replay_ends_when_its_endpoint_is_paused(self):
        slow, = self.fail_all("slow")
        path = f"/v1/operations/{self.start_replay()['id']}"
        self.wait_for_steps(2)
        self.post(f"/v1/endpoints/{slow}/pause")
        self.wait_state(path, "done")
        self.open.set()
        self.post(f"/v1/endpoints/{slow}/resume")
        poll_equal(lambda: self.received("slow"), list(range(COUNT)))


if __name__ == "__main__":
    unittest.main()
