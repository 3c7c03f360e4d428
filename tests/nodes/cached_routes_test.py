"""A change made on one node applies to the next batch on another."""
import unittest

from harness import poll, sql
from nodes_case import NodesCase


class CachedRoutes(NodesCase):
    def setUp(self):
        super().setUp()
        self.a, self.b = self.start_two()
        self.sent = 0

    def deliveries(self):
        """Publishes through b twice, so that it has the routes cached."""
        counts = set()
        for _ in range(2):
            self.sent += 2
            results = self.b.call("POST", "/v1/events/batch", [
                {"tenant": "acme", "type": "paid", "payload": number}
                for number in (self.sent - 1, self.sent)])["results"]
            counts |= {one.get("deliveries") for one in results}
        self.assertEqual(len(counts), 1, counts)
        return counts.pop()

    def test_subscriptions_filters_and_deletions(self):
        self.assertEqual(self.deliveries(), 0)
        path = "/v1/endpoints/" + self.endpoint("paid", 1)
        self.assertEqual(self.deliveries(), 1)
        for change, expected in (({"types": ["other"]}, 0),
                                 ({"types": ["*"]}, 1),
                                 ({"filter": {"type": ["other"]}}, 0),
                                 ({"filter": None}, 1)):
            self.a.call("PATCH", path, change)
            self.assertEqual(self.deliveries(), expected, change)
        self.endpoint("paid", 2)
        self.assertEqual(self.deliveries(), 2)
        self.a.call("DELETE", path)
        self.assertEqual(self.deliveries(), 1)

    def test_a_pause_holds_what_follows_until_it_ends(self):
        path = "/v1/endpoints/" + self.endpoint("paid", 1)
        self.deliveries()
        self.wait_until_recorded()
        self.a.call("POST", path + "/pause", {})
        self.deliveries()
        self.assertEqual(sql(self.db, "select state from postrider.delivery"),
                         [("held",)] * 4)
        self.a.call("POST", path + "/resume", {})
        self.deliveries()
        poll(lambda: len(self.arrivals("paid")) >= 12)
        self.deliveries()
        self.expect("paid", *range(1, 17))


if __name__ == "__main__":
    unittest.main()
