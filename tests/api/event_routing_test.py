"""Events' outcomes and routing, compared with what the receiver got."""
import unittest

from harness import poll, sql
from insight_case import TenantInsightCase, minutes_ago

ROUTING = "/v1/events/{id}/routing"


class Routing(TenantInsightCase):
    def routing(self, event, **query):
        return {row["endpoint"]: row for row in
                self.get(ROUTING, event, self.tenant, **query)["data"]}

    def results(self, event):
        return {endpoint: row["result"]
                for endpoint, row in self.routing(event).items()}

    def outcomes(self):
        return {row["id"]: row["outcome"] for row in self.get(
            "/v1/events", by=self.tenant, include="outcome")["data"]}

    def test_each_reason(self):
        expected = {
            self.endpoint(types=["order.*"]): "delivered",
            self.endpoint("/400", retry="1s attempts=1"): "failed",
            self.endpoint("/503", retry="1h"): "pending",
            (off := self.endpoint("/off")): "disabled",
            (typed := self.endpoint("/typed", types=["order.payed"])):
                "not_subscribed",
            (picky := self.endpoint("/picky", filter={"payload": {"n": [2]}})):
                "filtered_out"}
        self.endpoint("/foreign", self.other)
        self.act(off, "disable")
        event = self.send(payload={"n": 1})
        self.attempts(4)
        expected[self.endpoint("/late")] = "created_later"
        self.assertEqual(self.results(event), expected)
        self.assertCountEqual([one.path for one in self.received],
                              ["/ok", "/400", "/503"])
        rows = self.routing(event).values()
        self.assertLessEqual(
            {one.headers["webhook-id"] for one in self.received},
            {row.get("delivery") for row in rows})
        self.api.call("PATCH", f"/v1/endpoints/{typed}",
                      {"types": ["order.payed"]})
        self.assertFalse(self.routing(event)[typed]["endpoint_changed"])
        self.assertEqual(self.outcomes()[event], {
            "state": "pending", "succeeded": 1, "pending": 1, "failed": 1,
            "cancelled": 1})
        self.assertRegex(
            self.cli("events", "routing", event, "--endpoint", picky),
            r"\A.*\n.*filtered_out.*does not match.*\n\Z")
        first = self.get(ROUTING, event, limit=4)
        rest = self.get(ROUTING, event, cursor=first["next_cursor"])
        self.assertEqual([row["endpoint"] for row in first["data"]
                          + rest["data"]], list(expected)[::-1])
        self.refused(404, "not found", ROUTING.format(id=event), self.other)

        self.api.call("PATCH", f"/v1/endpoints/{typed}", {"types": ["*"]})
        row = self.routing(event)[typed]
        self.assertEqual((row["result"], row["endpoint_changed"]),
                         ("no_record", True))
        self.assertIn("changed since", row["message"])
        self.api.call("POST", f"/v1/events/{event}/replay",
                      {"endpoint_ids": [typed]})
        poll(lambda: self.results(event)[typed] == "delivered")
        self.api.call("DELETE", f"/v1/events/{event}/payload")
        self.assertEqual(self.results(event)[picky], "unknown")

    def test_chosen_and_draining_endpoints(self):
        chosen, other = self.endpoint(types=["x.y"]), self.endpoint("/503")
        event = self.send(endpoint_ids=[chosen])
        self.attempts()
        self.assertEqual(self.results(event),
                         {chosen: "delivered", other: "directed_elsewhere"})
        self.send()
        self.act(other, "delete-when-drained")
        self.assertEqual(self.results(self.send())[other], "draining")

    def test_outcomes(self):
        self.endpoint(types=["ok", "both"])
        self.endpoint("/400", types=["bad", "both"], retry="1s attempts=1")
        self.act(self.endpoint(types=["off"]), "disable")
        expected = {
            self.send(type="ok"): "succeeded",
            (both := self.send(type="both")): "partly",
            (bad := self.send(type="bad")): "failed",
            self.send(type="off"): "cancelled",
            self.send(type="none"): "no_receiver",
            self.send(type="ok", deliver_at=minutes_ago(-60)): "scheduled",
            (due := self.send(type="ok", deliver_at=minutes_ago(-0.01))):
                "succeeded"}

        def states():
            return {event: one["state"]
                    for event, one in self.outcomes().items()}

        self.attempts(6)
        self.assertEqual(states(), expected)
        self.assertIn(self.received[-1].headers["webhook-id"], [
            row.get("delivery") for event in expected
            for row in self.routing(event).values()])
        self.assertRegex(self.cli("events", "list"), f"{due} +succeeded")
        self.assertNotIn("outcome", self.get("/v1/events")["data"][0])
        self.statuses["/400"] = 204
        self.api.call("POST", f"/v1/events/{both}/replay")
        poll(lambda: states()[both] == "succeeded")
        self.api.call("POST", "/v1/dead-letters/purge",
                      {"tenant": self.tenant, "expect_count": 1})
        self.assertEqual(states()[bad], "unknown")

    def test_packed_successes_count(self):
        endpoint = self.endpoint()
        event = self.send()
        self.attempts()
        (number,), = sql(self.db, "select id from postrider.endpoint "
                                  "where tenant = %s", self.tenant)
        sql(self.db, """
            with moved as (delete from postrider.attempt where endpoint = %s
                           returning *)
            insert into postrider.success (at, endpoint, partition, block,
              status, deliveries, events, durations_ms, started_ms_ago)
            select at, endpoint, partition, delivery >> 12, status,
                   array[delivery], array[event], array[1], array[1]
            from moved""", number)
        self.assertEqual(self.results(event), {endpoint: "delivered"})
        self.assertEqual(self.outcomes()[event]["state"], "succeeded")


if __name__ == "__main__":
    unittest.main()
