"""Changing `stream_sequence` or the group keeps the order of a backlog."""
import threading
import unittest

from harness import TIMEOUT, sql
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


class Regrouped(OrderingCase):
    def change_group(self, before, after):
        path = self.endpoint(stream_sequence=True, timeout_seconds=1,
                             order_group=before)
        self.api.call("POST", f"{path}/pause", {})
        self.send(1, 2, 3)
        # As if event 1 had committed late, and had been numbered.
        sql(self.db, """
            update postrider.delivery set sequence = 7, stream_order = %s
            where id = %s""", *sql(self.db, """
            select max(id) * 16384 + 1, min(id) from postrider.delivery""")[0])
        self.api.call("PATCH", path, {"order_group": after})
        self.api.call("POST", f"{path}/resume", {})
        self.wait_empty()
        self.assertEqual([(request.number, request.sequence)
                          for request in self.requests],
                         [(1, "7"), (2, "1"), (3, "2")])

    def test_nothing_is_numbered_under_a_former_group(self):
        path = self.endpoint(stream_sequence=True)
        self.api.call("POST", f"{path}/pause", {})
        self.send(1)
        [row] = sql(self.db, """
            select array[partition], array[id], array[endpoint], array[stream],
                   array[endpoint], id from postrider.delivery""")
        self.api.call("PATCH", path, {"order_group": "g"})
        self.assertEqual(sql(self.db, """
            select * from postrider.number_in_order(%s::int2[], %s::int8[],
              %s::int8[], %s::int8[], %s::int8[], %s)""", *row), [])

    def test_a_late_commit_keeps_its_place_when_it_joins(self):
        self.change_group(None, "g")

    def test_a_late_commit_keeps_its_place_when_it_leaves(self):
        self.change_group("g", None)


if __name__ == "__main__":
    unittest.main()
