"""Lifetimes of tenants and events, on two nodes."""
import threading
import unittest

import psycopg2.errors
from harness import poll, sql
from two_node_case import TwoNodeCase

PUBLISH = "select event::text from postrider.publish(%s, 'a.b', '[1]')"


class PayloadLifetime(TwoNodeCase):
    settings = ("retention.every=1s",)

    def send(self, **fields):
        return self.api.call("POST", "/v1/events",
                             self.event("secret", **fields))["id"]

    def shown(self, event):
        return self.api.call("GET", f"/v1/events/{event}")

    def has_payload(self, event):
        response = self.second.request("GET", f"/v1/events/{event}/payload")
        if response.status != 200:
            self.assertEqual((response.status, response.json()["code"]),
                             (410, "payload_expired"))
        return response.status == 200

    def await_expiry(self, *events):
        poll(lambda: not any(map(self.has_payload, events)))

    def await_review(self):
        """Returns once every earlier event has been reviewed."""
        self.await_expiry(self.send(
            tenant=self.new_tenant(payload_lifetime="delivered")))

    def set_lifetime(self, lifetime):
        return self.api.request("PATCH", f"/v1/tenants/{self.tenant}",
                                {"payload_lifetime": lifetime})

    def await_state(self, event, state):
        path = self.api.only_delivery(event)
        poll(lambda: self.api.call("GET", path)["state"] == state)
        return path

    def test_the_history_remains_and_says_so(self):
        self.endpoint()
        event = self.send(id="k", headers={"X-A": "b"},
                          payload_lifetime="delivered")
        other = self.send()
        self.await_expiry(event)
        self.assertEqual(self.payloads(2), ["secret"] * 2)
        shown = self.shown(event)
        self.assertEqual(
            [shown.get(name) for name in
             ("size", "headers", "payload_lifetime", "payload_erased_at")],
            [8, {"X-A": "b"}, "delivered", None])
        self.assertGreater(shown["payload_expired_at"], shown["accepted_at"])
        self.await_state(event, "succeeded")
        self.assertEqual(self.api.request(
            "POST", f"/v1/events/{event}/replay", {}).json()["code"],
            "payload_expired")
        self.assertEqual(self.send(id="k", headers={"X-A": "b"}), event)
        self.assertTrue(self.has_payload(other))

        self.api.call("DELETE", f"/v1/events/{event}/payload")
        shown = self.shown(event)
        self.assertEqual((shown["headers"], "payload_erased_at" in shown,
                          "payload_expired_at" in shown), ({}, True, False))

    def test_a_payload_stays_while_any_delivery_needs_it(self):
        self.set_lifetime("delivered")
        self.endpoint("healthy")
        in_flight = threading.Semaphore(0)
        self.addCleanup(in_flight.release)
        states = {"flight": in_flight, "retrying": 503, "failed": 400,
                  "cancelled": 503, "held": 204, "deleted": 400}
        endpoints = {name: self.endpoint(name, types=[name]) for name in states}
        for name, status in states.items():
            self.respond(status, name)
        self.api.call("POST", f"/v1/endpoints/{endpoints['held']}/pause")
        events = {name: self.send(type=name) for name in states}
        events["scheduled"] = self.send(deliver_at=sql(
            self.db, "select to_json(now() + '1 d')")[0][0])

        def delivery(name, state):
            query = f"endpoint={endpoints[name]}&state={state}"
            (found,) = poll(lambda: self.deliveries(query))
            return f"/v1/deliveries/{found['id']}"

        self.api.call("POST", delivery("cancelled", "retrying") + "/cancel")
        for name in ("failed", "deleted"):
            delivery(name, "failed")
        self.api.call("DELETE", f"/v1/endpoints/{endpoints['deleted']}")
        self.await_expiry(events.pop("deleted"))
        self.await_review()
        self.assertEqual([name for name in events
                          if not self.has_payload(events[name])], [])

        in_flight.release()
        self.api.call("POST", f"/v1/endpoints/{endpoints['held']}/resume")
        for name in ("retrying", "failed", "cancelled"):
            self.respond(204, name)
            self.api.call("POST", delivery(name, name) + "/retry")
        scheduled = events.pop("scheduled")
        self.await_expiry(*events.values())
        self.assertTrue(self.has_payload(scheduled))
        for name in events:
            self.assertEqual(set(self.payloads(1, name)), {"secret"})

    def test_later_deliveries_keep_it_too(self):
        self.endpoint()
        replayed, rejected = self.send(), self.send()
        self.requests(2)
        self.await_state(replayed, "succeeded")
        self.await_state(rejected, "succeeded")
        self.endpoint("b", types=["x"], ordering="none")
        self.respond(503, "b")
        self.respond(400, "c")
        for event, name in ((replayed, "b"), (rejected, "c")):
            self.api.call("POST", f"/v1/events/{event}/replay", {
                "endpoint_ids": [self.endpoint(name + "2", types=["x"],
                                               url=f"{self.origin}/"
                                               f"{self.tenant}/{name}")]})
        released = self.send(type="x", endpoint_ids=["b"], deliver_at=sql(
            self.db, "select to_json(now() + '0.3 s')")[0][0])
        poll(lambda: len(self.deliveries("state=retrying")) == 2
             and self.deliveries("state=failed"))
        unneeded = self.send()
        self.set_lifetime("delivered")
        self.await_expiry(unneeded)
        poll(lambda: not sql(self.db, "table postrider.payload_rescan"))
        self.assertEqual(list(map(self.has_payload,
                                  (replayed, rejected, released))), [True] * 3)

    def test_a_tenants_lifetime_applies_to_stored_events(self):
        stored = self.send()
        foreign = self.send(tenant=self.new_tenant())
        self.cli("tenants", "update", self.tenant, "--payload-lifetime", "1h")
        longer, shorter = (self.send(payload_lifetime=lifetime)
                           for lifetime in ("2h", "1s"))
        self.await_expiry(shorter)
        self.await_review()
        self.assertTrue(self.has_payload(stored) and self.has_payload(longer))
        self.set_lifetime("1s")
        self.await_expiry(stored, longer)
        self.assertTrue(self.has_payload(foreign))

    def test_removing_a_tenants_lifetime_spares_what_remains(self):
        self.set_lifetime("1h")
        event = self.send()
        self.await_review()
        self.cli("tenants", "update", self.tenant, "--payload-lifetime", "none")
        sql(self.db, "update postrider.payload_check set due_at = now()")
        self.await_review()
        self.assertTrue(self.has_payload(event))

    def test_a_deleted_tenants_payloads_still_expire(self):
        self.set_lifetime("1h")
        event = self.send()
        self.await_review()
        self.api.call("DELETE", f"/v1/tenants/{self.tenant}")
        sql(self.db, "update postrider.payload_check set due_at = now()")
        self.await_expiry(event)

    def test_a_late_commit_is_not_missed(self):
        self.set_lifetime("delivered")
        self.await_review()
        with self.producer() as cursor:
            cursor.execute(PUBLISH, [self.tenant])
            (late,) = cursor.fetchone()
            # It would be scanned by now, were it not for the open transaction.
            self.await_expiry(self.send(tenant=self.new_tenant(),
                                        payload_lifetime="2s"))
        self.await_expiry(late)

    def test_sql_producers_use_a_setting(self):
        with self.producer() as cursor:
            cursor.execute(PUBLISH, [self.tenant])
            (kept,) = cursor.fetchone()
            cursor.execute("set local postrider.payload_lifetime = Delivered")
            cursor.execute(PUBLISH, [self.tenant])
            events = cursor.fetchall()
            cursor.execute("set local postrider.payload_lifetime = '1 second'")
            cursor.execute("select event::text from postrider.publish_many("
                           "%s, '{a,b}', array['1', '2'])", [[self.tenant] * 2])
            events += cursor.fetchall()
        self.await_expiry(*(event for (event,) in events))
        self.assertEqual([self.shown(event).get("payload_lifetime")
                          for (event,) in (*events, (kept,))],
                         ["delivered", "1s", "1s", None])
        self.assertTrue(self.has_payload(kept))
        for bad in ("0s", "30", "1M", "-1d", "3651d", "soon", "9e99 d"):
            with self.subTest(bad), self.assertRaisesRegex(
                    psycopg2.errors.InvalidParameterValue,
                    "payload_lifetime: .* is not valid"):
                with self.producer() as cursor:
                    cursor.execute("set local postrider.payload_lifetime = %s",
                                   [bad])
                    cursor.execute(PUBLISH, [self.tenant])

    def test_values(self):
        for given, shown in ((" 7 Days ", "7d"), ("90m", "90m"), (None, None),
                             ("Until delivered", "delivered")):
            self.assertEqual(
                self.set_lifetime(given).json()["payload_lifetime"], shown)
        for bad in (0, "0s", 30, "30", "", "1M", "3651d", True, ["1d"]):
            for response in (self.set_lifetime(bad),
                             self.publish(payload_lifetime=bad)):
                self.assertEqual(response.status, 422, bad)
                self.assertIn(b"or a duration from 1s", response.body)

    def test_a_put_changes_it_only_if_it_names_it(self):
        self.set_lifetime("1h")
        self.assertEqual(
            [self.api.call("PUT", f"/v1/tenants/{self.tenant}",
                           body)["payload_lifetime"]
             for body in ({"name": "A"}, {"payload_lifetime": None})],
            ["1h", None])

    def test_svix_fields_are_ignored_by_default(self):
        message = self.api.call("POST", f"/api/v1/app/{self.tenant}/msg", {
            "eventType": "a", "payload": {}, "payloadRetentionHours": 1})
        self.assertEqual(
            sql(self.db, "select payload_lifetime from postrider.event "
                         "where tenant = %s", self.tenant), [(None,)], message)

    def test_nothing_expires_beside_an_older_node(self):
        with self.older_node():
            event = self.send(payload_lifetime="delivered")
            step = ("select max(step) from postrider.maintenance_task "
                    "where task = 'audit_log'")
            ((before,),) = sql(self.db, step)
            poll(lambda: (sql(self.db, step)[0][0] or 0) > (before or 0) + 3)
            self.assertTrue(self.has_payload(event))
        self.await_expiry(event)


if __name__ == "__main__":
    unittest.main()
