"""`?wait=…&immediate=true`."""
import threading
import unittest

from harness import poll, sql
from two_node_case import TwoNodeCase

NO_WAIT = "?wait=1ms&immediate=true"


class Immediate(TwoNodeCase):
    def backlog(self, count, **fields):
        """Queues events behind a request that waits for the semaphore."""
        gate = threading.Semaphore(0)
        self.respond(gate)
        endpoint = self.endpoint(**fields)
        self.addCleanup(gate.release, 1000)
        self.addCleanup(self.api.call, "DELETE", f"/v1/endpoints/{endpoint}")
        self.api.call("POST", "/v1/events/batch", [
            self.event(number, ordering_key=number) for number in range(count)])
        self.requests(1)
        return gate

    def test_passes_a_backlog_that_fills_the_prefetch_share(self):
        self.backlog(400, order_group="app")
        self.endpoint("b", order_group="app")
        self.respond(204)
        for _ in "first attempts", "also due retries":
            answer = self.publish("now", "?wait=50s&immediate=true").json()
            self.assertEqual(answer["outcome"], "succeeded")
            sql(self.db, """
                update postrider.delivery
                set state = 'retrying', attempts = 1, due_at = now()
                where id > (select max(id) - 200 from postrider.delivery)""")
        self.assertEqual(self.payloads(3), [0, "now", "now"])
        self.assertEqual(self.payloads(2, "b"), ["now", "now"])

    def test_takes_the_next_free_request(self):
        gate = self.backlog(400, max_in_flight=1, ordering_key="event",
                            order_group="app")
        self.endpoint("b", order_group="app", ordering_key="event")
        self.publish("now", NO_WAIT)
        self.requests(1, "b")  # both are read together
        self.assertEqual(self.payloads(1), [0])
        gate.release()
        self.assertEqual(self.payloads(2), [0, "now"])

    def test_keeps_its_place_where_order_is_promised(self):
        for fields in ({"ordering": "strict"}, {"commit_order": True},
                       {"stream_sequence": True}):
            self.tenant = self.new_tenant()
            gate = self.backlog(3, **fields)
            self.endpoint("b")
            self.publish("now", NO_WAIT)
            self.requests(1, "b")
            gate.release(4)
            self.assertEqual(self.payloads(4), [0, 1, 2, "now"], fields)

    def test_answers_after_a_failed_attempt_and_retries_later(self):
        self.endpoint()
        self.respond(503)
        self.api.call("POST", f"/v1/endpoints/{self.endpoint('b')}/pause")
        # The client would time out before this wait.
        answer = self.publish(1, "?wait=60s&immediate=true").json()
        self.assertEqual(answer["outcome"], "pending")
        held, failed = sorted(answer["outcomes"], key=lambda one: one["state"])
        self.assertEqual((held["state"], failed["state"], failed["attempts"]),
                         ("held", "retrying", 1))
        send = ("send", "a.b", "--tenant", self.tenant, "--endpoint", "a",
                "--wait", "--immediate")
        self.assertIn("503", self.cli(*send, code=1))
        self.respond(204)
        self.cli(*send)
        self.api.call("POST", f"/v1/deliveries/{failed['id']}/retry")
        self.assertTrue(
            poll(lambda: len(self.deliveries("state=succeeded")) == 2))

    def test_bad_queries(self):
        for query, cause in (
                ("?immediate=true", "immediate needs wait"),
                ("?wait=1s&immediate=soon", "immediate must be true or false")):
            response = self.publish(1, query)
            self.assertEqual(response.status, 400)
            self.assertIn(cause, response.json()["detail"])


if __name__ == "__main__":
    unittest.main()
