"""Joining a group, which pauses an endpoint for its short request timeout."""
import time
import unittest

from harness import sql
from ordering_case import OrderingCase


class Groups(OrderingCase):
    def test_a_busy_endpoint_joins_without_duplicates_or_reordering(self):
        self.respond = lambda request: time.sleep(0.005) or 204
        self.endpoint("a", order_group="app")
        joining = self.endpoint("b", timeout_seconds=2)
        self.send(*range(400), name="b")
        self.wait(lambda: self.requests)
        self.api.call("PATCH", joining, {"order_group": "app"})
        self.send(*range(400, 450), name="b")
        self.wait_empty()
        self.assertEqual(self.numbers(), list(range(450)))
        self.assertEqual(sql(
            self.db, "select count(distinct partition) from postrider.endpoint "
            "where tenant = %s", self.tenant), [(1,)])


if __name__ == "__main__":
    unittest.main()
