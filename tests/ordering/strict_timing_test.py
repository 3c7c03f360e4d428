"""Strict ordering, where the node must act before a timeout or a producer."""
import time
import unittest

from harness import CITUS_WORKERS
from ordering_case import OrderingCase
from strict_case import DEFERRALS, GAP_TIMEOUTS, StrictCase


class Strict(StrictCase):
    def test_a_busy_stream_stops_blocking_once_it_has_caught_up(self):
        _, head = self.block()
        self.failing.clear()
        self.api.call("POST", f"{head}/retry")
        for number in range(4, 300):
            self.api.call("POST", "/v1/events", {
                "tenant": self.tenant, "type": "a", "payload": {"n": number}})
            # A node can only catch up with a producer that is slower than it.
            time.sleep(0.01)
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, *range(1, 300)])
        # On Citus, reads are too far apart to catch up with this producer.
        if not CITUS_WORKERS:
            self.assertLess(self.increase(DEFERRALS), 80)

    def test_a_retry_within_one_request_timeout_keeps_the_order(self):
        self.endpoint(ordering="strict", retry="1s 1s", timeout_seconds=5,
                      gap_timeout_seconds=0.1)
        self.send(1, 2)
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, 1, 1, 2])
        self.assertEqual(self.increase(GAP_TIMEOUTS), 0)

    def test_the_gap_timeout_does_not_run_while_paused(self):
        path, _ = self.block(gap_timeout_seconds=3)
        self.api.call("POST", f"{path}/pause")
        self.wait(lambda: self.count("state = 'held'") == 1)
        resumed = time.monotonic()
        self.api.call("POST", f"{path}/resume")
        self.wait(lambda: self.count() == 1)
        self.assertEqual(self.numbers(), [1, 2, 3])
        self.assertGreater(self.requests[1].at - resumed, 2.9)

    def test_the_gap_timeout_does_not_run_while_the_circuit_is_open(self):
        self.respond = lambda request: 503
        self.endpoint(ordering="strict", ordering_key="event", retry="1h",
                      gap_timeout_seconds=2, max_in_flight=1)
        self.publish([(n, "a", str(n // 2)) for n in range(400)])
        self.wait(lambda: self.requests
                  and self.requests[-1].at - self.requests[0].at > 4)
        self.assertEqual([n for n in self.numbers() if n % 2], [])
        self.respond = lambda request: 204
        self.wait(lambda: 1 in self.numbers())


class Outage(OrderingCase):
    settings = ("health.degraded_after=2", "health.min_outage=1s")

    def test_an_outage_opens_the_circuit_of_a_single_stream(self):
        self.respond = lambda request: 503
        path = self.endpoint(ordering="strict", retry="4s",
                             gap_timeout_seconds=0)

        def state():
            return self.api.call("GET", f"{path}/health")["state"]

        self.send(1, 2, 3, 4)
        self.wait(lambda: self.numbers() == [1, 1, 2])
        self.wait(lambda: state() == "degraded")
        self.respond = lambda request: 204
        self.wait(lambda: state() == "healthy")
        self.assertIn(2, self.numbers()[3:], "closed for lack of traffic")
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, 1, 2, 2, 3, 4])


if __name__ == "__main__":
    unittest.main()
