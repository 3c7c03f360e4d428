"""Changing `stream_sequence` or the group keeps the order of a backlog."""
import threading
import unittest
from contextlib import closing

import psycopg2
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


class AfterALateCommit(OrderingCase):
    def displace_first(self):
        """As if event 1 had committed late, and had been numbered."""
        sql(self.db, """
            update postrider.delivery set sequence = 7, stream_order = %s
            where id = %s""", *sql(self.db, """
            select max(id) * 16384 + 1, min(id) from postrider.delivery""")[0])

    def change(self, before, after):
        path = self.endpoint(stream_sequence=True, timeout_seconds=1, **before)
        self.api.call("POST", f"{path}/pause", {})
        self.send(1, 2, 3)
        self.displace_first()
        self.api.call("PATCH", path, after)
        self.send(4)
        self.api.call("POST", f"{path}/resume", {})
        self.wait_empty()
        last = "3" if after.get("stream_sequence", True) else None
        self.assertEqual([(request.number, request.sequence)
                          for request in self.requests],
                         [(1, "7"), (2, "1"), (3, "2"), (4, last)])

    def test_it_keeps_its_place_when_it_joins_a_group(self):
        self.change({}, {"order_group": "g"})

    def test_it_keeps_its_place_when_it_leaves_a_group(self):
        self.change({"order_group": "g"}, {"order_group": None})

    def test_it_keeps_its_place_when_numbering_stops(self):
        self.change({}, {"stream_sequence": False})

    def test_it_keeps_its_place_in_a_strict_group_when_numbering_stops(self):
        self.change({"ordering": "strict", "order_group": "g"},
                    {"stream_sequence": False})

    def test_it_keeps_its_place_when_both_change(self):
        self.change({"order_group": "g"},
                    {"order_group": None, "stream_sequence": False})

    def test_prefetched_deliveries_get_the_numbers_that_the_change_gave(self):
        path = self.endpoint(stream_sequence=True, commit_order=True)
        self.endpoint("b")
        # While this is open, the node keeps later deliveries in memory.
        slow = self.enterContext(closing(psycopg2.connect(self.db)))
        self.send(100, name="b", key="slow", connection=slow)
        self.send(1, 2, 3)
        self.read_everything(101)
        self.displace_first()
        self.api.call("PATCH", path, {"stream_sequence": False})
        self.read_everything(102)
        slow.commit()
        self.wait_empty()
        self.assertEqual([(request.number, request.sequence)
                          for request in self.requests if request.key == "k"],
                         [(1, "7"), (2, "1"), (3, "2")])

    def read_everything(self, marker):
        self.send(marker, name="b", key="marker")
        self.wait(lambda: marker in self.numbers() and self.count() == 3)


class OutdatedNode(OrderingCase):
    def numbered_after(self, change):
        path = self.endpoint(stream_sequence=True)
        self.api.call("POST", f"{path}/pause", {})
        self.send(1)
        [row] = sql(self.db, """
            select array[partition], array[id], array[endpoint], array[stream],
                   array[endpoint], id from postrider.delivery""")
        self.api.call("PATCH", path, change)
        return sql(self.db, """
            select * from postrider.number_in_order(%s::int2[], %s::int8[],
              %s::int8[], %s::int8[], %s::int8[], %s)""", *row)

    def test_nothing_is_numbered_under_a_former_group(self):
        self.assertEqual(self.numbered_after({"order_group": "g"}), [])

    def test_nothing_is_numbered_once_numbering_has_stopped(self):
        self.assertEqual(self.numbered_after({"stream_sequence": False}), [])


if __name__ == "__main__":
    unittest.main()
