"""Counts match what happened, and the API takes the ids that SQL hands out."""
import json
import re
import unittest
import uuid

from harness import (API_KEY, migrated_database, node, poll_equal, postrider,
                     receiver, sql)
from node_case import NodeCase


class OutcomeCase(unittest.TestCase):
    def setUp(self):
        super().setUp()
        self.origin, self.received = self.enterContext(receiver({"/bad": 500}))

    def endpoint(self, name, action=None, path="/", tenant="", **fields):
        made = self.api.call("POST", "/v1/endpoints", {
            "tenant": tenant or self.tenant, "url": self.origin + path,
            "types": [name], **fields})
        if action:
            self.post(f"/v1/endpoints/{made['id']}/{action}")
        return f"/v1/endpoints/{made['id']}"

    def get(self, path):
        return self.api.call("GET", path)

    def post(self, path):
        return self.api.call("POST", path, {})

    def publish(self, name):
        """Returns the path of the event's only delivery."""
        key = uuid.uuid4().hex
        sql(self.db, "select postrider.publish(%s, %s, '1', %s)",
            self.tenant, name, key)
        event = self.get(f"/v1/events/{key}?tenant={self.tenant}")["id"]
        return self.api.only_delivery(event)

    def expect(self, expected, read):
        poll_equal(read, expected)

    def reach(self, state, delivery):
        self.expect(state, lambda: self.get(delivery)["state"])


class Totals(OutcomeCase):
    """They cover the whole installation."""

    tenant = "t"

    def setUp(self):
        super().setUp()
        self.db = self.enterContext(migrated_database())
        sql(self.db, "insert into postrider.tenant (id) values ('t')")

    def finished(self):
        return {outcome: int(count) for outcome, count in re.findall(
            r'deliveries_finished_total{outcome="(\w+)"} (\d+)',
            self.admin.request("GET", "/metrics").body.decode())}

    def test_every_ending_counts_once(self):
        self.api, self.admin = self.enterContext(node(self.db))
        retrying = self.endpoint("retrying", path="/bad", retry="1h")
        deleted = self.endpoint("deleted", path="/bad", retry="1h")
        waiting = self.publish("retrying"), self.publish("deleted")
        for delivery in waiting:
            self.reach("retrying", delivery)
        self.post(waiting[0] + "/cancel")
        self.api.call("DELETE", deleted)

        held = self.endpoint("held", "pause")
        self.post(self.publish("held") + "/cancel")
        erased = self.get(self.publish("held"))["event"]
        self.api.call("DELETE", f"/v1/events/{erased}/payload")
        expired = self.publish("held")
        sql(self.db, "update postrider.delivery set deadline = now()")
        evicted = self.publish("held")
        self.publish("held")
        sql(self.db, "update postrider.endpoint_health set held_max = 1")
        self.reach("failed", expired)
        self.reach("cancelled", evicted)
        self.post(held + "/resume")

        disabled = self.endpoint("disabled", "pause")
        self.publish("disabled")
        self.post(disabled + "/disable")
        self.publish("disabled")
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": "t", "type": "disabled", "payload": 1}] * 2)
        sql(self.db, "begin; select postrider.publish('t', 'disabled', '1');"
            "rollback")

        names = "succeeded", "failed", "cancelled", "expired"
        for endpoint, counts in ((retrying, (0, 0, 1, 0)), (held, (1, 1, 3, 1)),
                                 (disabled, (0, 0, 4, 0))):
            self.expect(dict(zip(names, counts)),
                        lambda: self.get(endpoint + "/stats")["deliveries"])
        self.expect(dict(zip(names, (1, 1, 9))), self.finished)
        for path in "/v1/series", "/v1/series?tenant=t":
            self.expect(9, lambda: sum(self.get(path)["series"]["cancelled"]))
        self.assertEqual(self.get(held + "/stats")["success_rate"], 1)

    def test_shutdown_stores_statistics(self):
        with node(self.db) as (self.api, _):
            self.endpoint("a")
            self.reach("succeeded", self.publish("a"))
        self.assertEqual(sql(self.db, "select counts[1] from postrider.tally"),
                         [(1,)] * 3)


class Deliveries(OutcomeCase, NodeCase):
    def subscribe_to_notices(self):
        self.addCleanup(self.api.call, "DELETE", self.endpoint(
            "delivery.exhausted", path="/ops", tenant="postrider"))

    def test_attempts_count_requests_only(self):
        def check(attempts):
            self.assertEqual(self.get(delivery)["attempts"], attempts)
            self.assertEqual(sql(self.db, """
                select attempts from postrider.delivery_status
                where '/v1/endpoints/' || endpoint_id = %s""", endpoint),
                             [(attempts,)])
            for least in 1, 2:
                found = self.get(f"/v1/deliveries?tenant={self.tenant}"
                                 f"&attempt_gte={least}")["data"]
                self.assertEqual(bool(found), attempts >= least)

        endpoint = self.endpoint("a", "pause")
        delivery = self.publish("a")
        for _ in range(2):
            self.post(delivery + "/cancel")
            self.reach("cancelled", delivery)
            check(0)
            self.post(delivery + "/retry")
            check(0)
            self.reach("held", delivery)
        self.post(endpoint + "/resume")
        self.reach("succeeded", delivery)
        check(1)

    def test_retry_revokes_a_cancellation_that_was_left_to_the_node(self):
        endpoint = self.endpoint("a", rate=0.001)
        self.publish("a")
        delivery = self.publish("a")
        self.assertEqual(
            self.api.request("POST", delivery + "/cancel").status, 202)
        self.reach("cancelled", delivery)
        self.api.call("PATCH", endpoint, {"rate": None})
        self.post(delivery + "/retry")
        self.reach("succeeded", delivery)

    def test_a_held_delivery_that_expires_raises_a_notice(self):
        self.subscribe_to_notices()
        self.endpoint("a", "pause")
        delivery = self.publish("a")
        self.reach("held", delivery)
        (number,), = sql(self.db, "select id from postrider.endpoint "
                                  "where tenant = %s", self.tenant)
        sql(self.db, "update postrider.delivery set deadline = now() "
                     "where endpoint = %s", number)
        self.expect(1, lambda: len(self.received))
        notice = json.loads(self.received[0].body)
        self.assertEqual(
            (f"/v1/deliveries/{notice['delivery']}", notice["reason"],
             notice["type"]), (delivery, "expired", "a"))

    def test_ids_from_sql_and_notices(self):
        self.subscribe_to_notices()
        endpoint = self.endpoint("a", path="/bad", retry="attempts=1")
        (event,), = sql(
            self.db, "select event from postrider.publish(%s, 'a', '7')",
            self.tenant)
        self.expect(2, lambda: len(self.received))
        notice = json.loads(self.received[1].body)
        self.assertEqual(notice["event"], event)
        public = self.get(f"/v1/deliveries/{notice['delivery']}")["event"]
        for path in ("/v1/events/{}", "/v1/events/{}?tenant={tenant}",
                     "/v1/events/{}/payload", "/v1/deliveries?event={}",
                     "/v1/attempts?event={}", "/api/v1/app/{tenant}/msg/{}"):
            for name in event, event.upper():
                self.assertEqual(
                    self.get(path.format(name, tenant=self.tenant)),
                    self.get(path.format(public, tenant=self.tenant)))
        self.assertIn(public, postrider(
            "events", "get", event, "--token-file", str(API_KEY),
            "--url", f"http://127.0.0.1:{self.api.port}"))
        ids = sql(self.db, """
            select delivery_id, '/v1/endpoints/' || endpoint_id
            from postrider.delivery_status where event = %s""", event)
        self.assertEqual(ids, [(notice["delivery"], endpoint)])
        other = self.api.call("POST", "/v1/api-keys", {
            "tenant": self.new_tenant(), "scopes": ["read"],
            "expires_at": "9999-12-31T00:00:00Z"})["key"]
        self.assertEqual(self.api.request(
            "GET", f"/v1/events/{event}", key=other).status, 404)
        self.post(f"/v1/events/{event}/replay")
        self.api.call("DELETE", f"/v1/events/{event}/payload")


if __name__ == "__main__":
    unittest.main()
