"""Raising the global sequence and an endpoint's."""
import json
import unittest
from concurrent.futures import ThreadPoolExecutor

from harness import migrated_database, node, poll, postrider, sql
from two_node_case import TwoNodeCase


class SequenceStart(TwoNodeCase):
    def raise_to(self, last, *more):
        return json.loads(
            self.cli("sequence", "raise", str(last), *more))["last"]

    def last(self, *more):
        return json.loads(self.cli("sequence", "get", *more))["last"]

    def numbers(self, count, name="a", header="Stream-Sequence"):
        return [int(one.headers["X-Postrider-" + header])
                for one in self.requests(count, name)]

    def test_jumps_under_traffic_lose_and_repeat_nothing(self):
        self.endpoint()
        sent = 0
        for step in 5, 50_000, 10**7, 10**12:
            last = self.last() + step
            with ThreadPoolExecutor(1) as pool:
                raised = pool.submit(self.raise_to, last)
                for _ in range(25):
                    self.publish(sent)
                    sent += 1
            self.assertGreaterEqual(raised.result(), last)
            self.publish(sent)
            sent += 1
            numbers = self.numbers(sent, header="Sequence")
            self.assertIn(numbers[-1] - last, range(1, 100))
        self.assertEqual(self.payloads(sent), list(range(sent)))
        self.assertEqual(numbers, sorted(set(numbers)))
        self.assertEqual(
            (self.raise_to(0), self.raise_to(7)), (numbers[-1],) * 2)
        self.assertTrue(poll(
            lambda: len(self.deliveries("state=succeeded&limit=250")) == sent))

    def test_earlier_deliveries_keep_their_numbers(self):
        self.endpoint()
        self.respond(503)
        self.publish(1)
        delivery = poll(lambda: self.deliveries("state=retrying"))[0]["id"]
        self.respond(204)
        with self.producer() as late:
            late.execute(
                "select postrider.publish(%s, 'a.b', '2')", [self.tenant])
            last = self.raise_to(self.last() + 10**12)
            self.publish(3)
            self.requests(2)
        self.requests(3)
        self.api.call("POST", f"/v1/deliveries/{delivery}/retry")
        first, *rest = self.numbers(4, header="Sequence")
        self.assertEqual(rest, [last + 1, first + 1, first])

    def test_a_gap_inside_one_event(self):
        endpoints = [self.endpoint(name) for name in "ab"]
        increment = ("set citus.enable_ddl_propagation = off; "
                     "alter sequence postrider.delivery_id increment %s")
        sql(self.db, increment, 10**11)
        event = self.publish(1, "?wait=50s").json()
        sql(self.db, increment, 1)
        self.assertEqual(event["outcome"], "succeeded")
        for path in "deliveries", "attempts":
            for query in f"event={event['id']}", f"tenant={self.tenant}":
                rows = self.api.call("GET", f"/v1/{path}?{query}")["data"]
                self.assertCountEqual([one["endpoint"] for one in rows],
                                      endpoints)
        self.api.call("POST", "/v1/replays", {
            "filter": {"tenant": self.tenant, "status": "succeeded"}})
        for name in "ab":
            self.assertEqual(self.payloads(2, name), [1, 1])
        self.api.call("DELETE", f"/v1/events/{event['id']}/payload")

    def test_a_node_starts_with_a_backlog_on_both_sides_of_a_gap(self):
        with migrated_database() as db:
            with node(db, "node.role=api") as (self.api, _):
                self.tenant = self.new_tenant()
                self.endpoint()
                for number in range(3):
                    self.publish(number)
                    self.raise_to((number + 1) * 10**12)
            with node(db):
                self.assertEqual(self.payloads(3), [0, 1, 2])

    def test_every_stream_of_a_group_continues(self):
        ordered = {"stream_sequence": True, "ordering_key": "event"}
        own = "--endpoint", self.endpoint(order_group="g", **ordered)
        self.endpoint("b", order_group="g", **ordered)
        self.endpoint("other", **ordered)
        self.publish(ordering_key="old")
        self.requests(1, "b")
        self.assertEqual(self.last(*own), 2)
        self.assertEqual(self.raise_to(500, *own), 500)
        self.assertEqual(self.raise_to(9, *own), 500)
        for key in "old", "new", "old":
            self.publish(ordering_key=key)
        self.assertCountEqual(self.numbers(4), [1, 501, 501, 503])
        self.assertCountEqual(self.numbers(4, "b"), [2, 502, 502, 504])
        self.assertCountEqual(self.numbers(4, "other"), [1, 2, 1, 3])
        self.assertEqual(self.last(*own), 504)

    def test_refusals_change_nothing(self):
        before = self.last()
        for last in -1, 1.5, 10**13 + 1, "many", None:
            self.assertEqual(self.api.request(
                "POST", "/v1/sequence/raise", {"last": last}).status, 422, last)
        self.cli("sequence", "raise", str(before + 9), "--endpoint", "", code=2)
        self.assertIn(b"turn on stream_sequence", self.api.request(
            "POST", f"/v1/endpoints/{self.endpoint()}/sequence/raise",
            {"last": 9}).body)
        with self.older_node():
            self.assertIn(b"upgrade_in_progress", self.api.request(
                "POST", "/v1/sequence/raise", {"last": before + 9}).body)
        self.assertEqual(self.last(), before)

    def test_the_offset_of_a_restore_is_not_added_twice(self):
        own = "--endpoint", self.endpoint(stream_sequence=True)
        postrider("history", "declare-restore", db=self.db)
        self.assertTrue(poll(lambda: sql(
            self.db, "select from postrider.history where outcome = 'jumped'")))
        self.assertTrue(poll(lambda: self.publish(id="first").status < 300))
        self.requests(1)
        last = self.raise_to(self.last() + 1000)
        own_last = self.raise_to(self.last(*own) + 1000, *own)
        self.publish()
        self.assertEqual(self.numbers(2, header="Sequence")[1], last + 1)
        self.assertEqual(self.numbers(2), [own_last - 1000, own_last + 1])


if __name__ == "__main__":
    unittest.main()
