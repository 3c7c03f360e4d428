"""A tenant's `monthly_events`."""
import unittest

from harness import poll, sql
from two_node_case import TwoNodeCase


class MonthlyQuota(TwoNodeCase):
    def used(self):
        return sql(self.db, "select events from postrider.monthly_events "
                            "where tenant = %s", self.tenant)

    def is_refused(self, api):
        """Asks with a command that has no receiver, and so is never counted."""
        return api.request("POST", "/v1/events",
                           self.event(kind="command")).status == 429

    def test_counts_stored_events_on_all_nodes_until_the_next_month(self):
        self.tenant = self.new_tenant(monthly_events=3)
        sql(self.db, "insert into postrider.monthly_events "
                     "values (%s, current_date + 1, 3)", self.tenant)
        poll(lambda: self.is_refused(self.api))
        sql(self.db, "update postrider.monthly_events set month = month - 62")
        poll(lambda: not self.is_refused(self.api))

        self.assertEqual([self.publish(id="k").status for _ in range(3)],
                         [201, 200, 200])
        batch = self.api.call("POST", "/v1/events/batch", [self.event()] * 3)
        self.assertEqual([one["status"] for one in batch["results"]],
                         [201, 201, 429])
        poll(lambda: self.is_refused(self.second))
        poll(lambda: self.used() == [(3,)])
        refused = self.publish()
        self.assertIn(b"monthly_events", refused.body)
        soon_after = sql(self.db, """
            select to_char(timezone('UTC', now()) + (%s + 600) * interval '1 s',
                           'DD HH24')""", int(refused.headers["Retry-After"]))
        self.assertEqual(soon_after, [("01 00",)])
        self.assertEqual(self.publish(tenant=self.new_tenant()).status, 201)

        self.cli("tenants", "update", self.tenant, "--monthly-events", "none")
        poll(lambda: self.publish().status == 201)

    def test_the_setting(self):
        path = f"/v1/tenants/{self.tenant}"
        self.cli(
            "tenants", "update", self.tenant, "--monthly-events", "25000001")
        for bad in 0, -1, 1.5, 2**40:
            self.assertEqual(self.api.request(
                "PATCH", path, {"monthly_events": bad}).status, 422)
        with self.older_node():
            self.assertEqual(self.api.request(
                "PATCH", path, {"monthly_events": 5}).status, 409)
        self.assertEqual(
            self.api.call("PATCH", path, {"name": "A"})["monthly_events"],
            25000001)


if __name__ == "__main__":
    unittest.main()
