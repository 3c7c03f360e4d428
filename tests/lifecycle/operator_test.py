"""Operator actions that meet traffic, on another node than the owner."""
import threading
import unittest

from harness import TIMEOUT, sql
from lifecycle_case import LifecycleCase


class Changes(LifecycleCase):
    def test_an_event_goes_to_the_url_that_was_set_before_it(self):
        endpoint = self.endpoint()
        for n in range(8):
            self.api.call("PATCH", endpoint, {"url": f"{self.origin}/{n}"})
            self.publish([n])
            self.wait(lambda: len(self.requests) > n)
        self.assertEqual([request.path for request in self.requests],
                         [f"/{n}" for n in range(8)])

    def test_an_event_published_after_enable_is_delivered(self):
        endpoint = self.endpoint()
        for n in range(3):
            self.post(endpoint + "/disable")
            self.wait(lambda: not self.get(endpoint + "/health")["releasing"])
            self.post(endpoint + "/enable")
            [event] = self.publish([n])
            self.wait_state(self.api.only_delivery(event), "succeeded")


class Backlog(LifecycleCase):
    def test_disable_cancels_only_what_was_not_delivered(self):
        endpoint = self.endpoint(ordering="none", max_in_flight=4)
        for _ in range(5):
            before = len(self.requests)
            self.publish(range(500))
            self.wait(lambda: len(self.requests) > before)
            self.post(endpoint + "/disable")
            self.wait(lambda: not self.get(endpoint + "/health")["open"])
            self.post(endpoint + "/enable")
        self.assertEqual(self.states()["succeeded"], len(self.requests))

    def test_cancel_keeps_the_released_statuses(self):
        self.endpoint("queued", rate=0.01)
        self.post(self.endpoint("held") + "/pause")
        for name in "queued", "held":
            delivery = self.api.only_delivery(
                self.publish(range(300), name)[-1])
            response = self.api.request("POST", delivery + "/cancel")
            # An owner that takes over a second leaves a held one at 202 too.
            done = name == "held" and response.json()["state"] == "cancelled"
            self.assertEqual(response.status, 200 if done else 202)
            self.wait_state(delivery, "cancelled")


class Failures(LifecycleCase):
    def setUp(self):
        super().setUp()
        self.may_respond = threading.Event()
        self.may_respond.set()
        self.addCleanup(self.may_respond.set)

    def respond(self, request):
        self.may_respond.wait(TIMEOUT)
        if request.path == "/throttled":
            return 503, {"Retry-After": 3600}, b""
        return (503, {}, request.body) if request.path == "/echo" else 204

    def responses(self):
        return [row[0] for row in sql(
            self.db, "select response from postrider.attempt "
            f"where sent and {self.own}")]

    def echoed_batch(self):
        self.echo = self.endpoint("echo", retry="1h",
                                  batch={"max_events": 3, "max_wait_ms": 5000})
        return self.publish([71, 72, 73], "echo")

    def test_erasure_removes_a_response_from_the_whole_batch(self):
        events = self.echoed_batch()
        self.wait(lambda: len(self.responses()) == 3)
        self.assertTrue(all('"n":72' in text.replace(" ", "")
                            for text in self.responses()))
        self.api.call("DELETE", f"/v1/events/{events[1]}/payload")
        self.assertEqual(self.responses(), [None] * 3)

    def test_erasure_finds_a_batch_after_batching_was_turned_off(self):
        events = self.echoed_batch()
        self.wait(lambda: len(self.responses()) == 3)
        # As if a second statement had recorded it.
        [(first, at)] = sql(
            self.db, "select min(delivery), min(started_at) + interval '5 ms' "
            f"from postrider.attempt where {self.own}")
        sql(self.db, f"update postrider.attempt set started_at = '{at}' "
                     f"where delivery = {first}")
        self.api.call("PATCH", self.echo, {"batch": None})
        self.api.call("DELETE", f"/v1/events/{events[1]}/payload")
        self.assertEqual(self.responses(), [None] * 3)

    def test_erasure_covers_a_batch_in_flight(self):
        self.may_respond.clear()
        events = self.echoed_batch()
        self.wait(lambda: self.requests)
        self.api.call("DELETE", f"/v1/events/{events[1]}/payload")
        self.may_respond.set()
        self.wait(lambda: len(self.responses()) == 3)
        self.assertEqual(self.responses(), [None] * 3)

    def test_enable_ends_a_retry_after_pause(self):
        endpoint = self.endpoint("throttled")
        self.publish([1], "throttled")
        self.wait(lambda: self.get(endpoint + "/health").get("not_before"))
        self.api.call("PATCH", endpoint, {"url": self.origin + "/moved"})
        self.post(endpoint + "/enable")
        self.publish([2], "throttled")
        self.wait(lambda: 2 in self.numbers())

    def test_enable_restarts_a_strict_stream_after_retry_after(self):
        endpoint = self.endpoint("throttled", ordering="strict",
                                 retry="2s jitter=0%")
        first = self.api.only_delivery(self.publish([1, 2], "throttled")[0])
        self.wait_state(first, "retrying")
        self.wait(lambda: self.get(endpoint + "/health").get("not_before"))
        self.api.call("PATCH", endpoint, {"url": self.origin + "/moved"})
        self.post(endpoint + "/enable")
        self.wait(lambda: self.numbers() == [1, 1, 2])
        self.assertGreater(self.requests[1].at - self.requests[0].at, 1.99)


if __name__ == "__main__":
    unittest.main()
