"""Order and stream sequence numbers through outages and operator actions."""
import time
import unittest
from contextlib import closing

import psycopg2
from lifecycle_case import LifecycleCase

STRICT = {"ordering": "strict", "gap_timeout_seconds": 0}


class Streams(LifecycleCase):
    settings = ("health.min_outage=1s",)

    def setUp(self):
        super().setUp()
        self.fails = lambda request: False
        self.accepted = []

    def respond(self, request):
        if self.fails(request):
            return 503
        self.accepted.append(
            (request.number,
             int(request.headers.get("X-Postrider-Stream-Sequence", 0))))
        return 204

    def expect_numbered(self, count):
        self.wait(lambda: len(self.accepted) >= count)
        self.assertEqual(self.accepted, [(n, n + 1) for n in range(count)])

    def test_an_outage_keeps_order_and_numbers(self):
        self.fails = lambda request: True
        # One stream alone has too few first attempts to open the circuit.
        endpoint = self.endpoint(stream_sequence=True, ordering_key="event",
                                 retry="300ms attempts=100", **STRICT)
        starts = range(0, 600, 100)
        for n in range(11):
            for start in starts:
                self.publish([start + n], ordering_key=str(start))
            if n == 0:
                self.wait(lambda: self.get(endpoint + "/health")["state"]
                          == "degraded")
            time.sleep(0.3)  # lets probes find some of them
        self.fails = lambda request: False
        self.wait(lambda: len(self.accepted) >= 66)
        # Sorting is stable, so each stream stays in its order of arrival.
        self.assertEqual(
            sorted(self.accepted, key=lambda got: got[0] // 100),
            [(start + n, n + 1) for start in starts for n in range(11)])

    def test_a_group_numbers_a_paused_members_backlog_first(self):
        fields = STRICT | {"order_group": "g", "stream_sequence": True}
        paused = self.endpoint("a", **fields)
        self.endpoint("b", **fields)
        self.post(paused + "/pause")
        for first in (0, 700, 1400):  # more than one call numbers
            self.publish(range(first, first + 700), "a")
        self.publish([2100], "b")
        self.wait(lambda: self.count("blocked_at is not null"))
        self.post(paused + "/resume")
        self.expect_numbered(2101)

    def test_a_fifo_member_keeps_its_order_while_the_group_moves_on(self):
        fields = {"order_group": "g", "stream_sequence": True}
        paused = self.endpoint("a", **fields)
        self.endpoint("b", **fields)
        with closing(psycopg2.connect(self.db)) as producer:
            self.post(paused + "/pause")
            self.publish([1], "a")
            self.publish([0], "b")
            self.wait(lambda: self.accepted)
            # As from a producer that has not seen the pause yet.
            with producer, producer.cursor() as cursor:
                cursor.execute(
                    """select postrider.publish(%s, 'a', '{"n":2}'::text);
                    update postrider.delivery
                    set state = 'queued', due_at = null
                    where id = (select max(id) from postrider.delivery)""",
                    [self.tenant])
        self.wait(lambda: self.count("state = 'held'") == 2)
        self.post(paused + "/resume")
        self.expect_numbered(3)

    def test_one_members_commit_order_holds_in_a_numbered_group(self):
        fields = STRICT | {"order_group": "g", "stream_sequence": True}
        paused = self.endpoint("a", commit_order=True, **fields)
        self.endpoint("b", **fields)
        self.post(paused + "/pause")
        with closing(psycopg2.connect(self.db)) as producer, producer:
            producer.cursor().execute(
                """select postrider.publish(%s, 'a', '{"n":0}'::text)""",
                [self.tenant])
            self.publish([1], "a")
            self.publish([2], "b")
            time.sleep(1)  # for the owner to read the last one
        self.post(paused + "/resume")
        self.expect_numbered(3)

    def test_a_pause_under_traffic_keeps_fifo_numbers(self):
        endpoint = self.endpoint(stream_sequence=True)
        for first in range(0, 1200, 300):
            self.publish(range(first, first + 299))
            self.post(endpoint + "/pause")
            self.publish([first + 299])
            self.post(endpoint + "/resume")
        self.expect_numbered(1200)

    def test_leaving_strict_releases_the_stream_despite_a_cancellation(self):
        self.fails = lambda request: request.number == 0
        endpoint = self.endpoint(retry="1h", **STRICT)
        events = self.publish(range(5))
        self.wait(lambda: self.count("blocked_at is not null") == 4)
        self.post(endpoint + "/pause")
        self.api.call("PATCH", endpoint, {"ordering": "fifo"})
        self.wait(lambda: self.count("state = 'held'"))
        second = self.api.only_delivery(events[1])
        self.post(second + "/cancel")
        self.wait_state(second, "cancelled")
        self.post(endpoint + "/resume")
        self.wait(lambda: self.numbers() == [0, 2, 3, 4])

    def test_a_cancelled_and_retried_delivery_keeps_its_number(self):
        self.fails = lambda request: len(self.requests) == 1
        self.endpoint(retry="1h", stream_sequence=True)
        first = self.api.only_delivery(self.publish(range(3))[0])
        self.wait_state(first, "retrying")
        self.assertEqual(self.post(first + "/cancel"), 200)
        self.assertEqual(self.post(first + "/retry"), 202)
        self.wait(lambda: len(self.accepted) == 3)
        self.assertEqual(sorted(self.accepted), [(0, 1), (1, 2), (2, 3)])


if __name__ == "__main__":
    unittest.main()
