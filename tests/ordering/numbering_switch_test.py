"""Changing `stream_sequence` keeps the order of an endpoint's backlog."""
import threading
import unittest

from harness import TIMEOUT
from ordering_case import OrderingCase


class TurnedOn(OrderingCase):
    """It is turned on with event 1 in flight, and 2 and 3 prefetched."""

    def respond(self, request):
        if (request.number, request.attempt) != (1, 0):
            return 204
        self.released.wait(TIMEOUT)
        return self.first_status

    def turn_on(self, ordering):
        self.released = threading.Event()
        self.addCleanup(self.released.set)
        path = self.endpoint(ordering=ordering, retry="100ms",
                             timeout_seconds=60)
        self.endpoint("b", stream_sequence=True)
        self.send(1, 2, 3)
        self.wait(self.numbers)
        self.api.call("PATCH", path, {"stream_sequence": True})
        self.send(4)
        # The node has read event 4 once a later one has arrived.
        self.send(5, name="b", key="other")
        self.wait(lambda: self.numbers("other"))

    def finish(self, first_status):
        self.first_status = first_status
        self.released.set()
        self.wait_empty()
        return [(request.number, request.sequence) for request in self.requests
                if request.key == "k"]

    def test_prefetched_deliveries_are_sent_first_without_numbers(self):
        self.turn_on("fifo")
        self.assertEqual(self.finish(204),
                         [(1, None), (2, None), (3, None), (4, "1")])

    def test_a_failure_in_a_strict_stream(self):
        self.turn_on("strict")
        self.assertEqual(self.finish(500), [
            (1, None), (1, "1"), (2, "2"), (3, "3"), (4, "4")])


if __name__ == "__main__":
    unittest.main()
