"""The profiles that stand in for Shopware, Railhook, a relay and Gember."""
import hmac
import json
import unittest
import uuid
from datetime import datetime, timedelta, timezone

from broker_case import BrokerCase
from harness import node, poll, poll_equal, receiver, sql

UUID = r"[0-9a-f]{8}-[0-9a-f]{4}-[47][0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}"
SECRET = "the-receivers-existing-secret"


class SystemProfiles(BrokerCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.statuses = {}
        cls.origin, cls.received = cls.enterClassContext(receiver(cls.statuses))

    def fields(self, **changes):
        return {"tenant": self.name, "types": ["*"],
                "url": f"{self.origin}/{self.name}"} | changes

    def respond(self, status):
        self.statuses[f"/{self.name}"] = status

    def publish(self, **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.name, "type": "order.paid", "payload": {}} | fields)

    def replay(self, event):
        self.api.call("POST", f"/v1/events/{event['id']}/replay", {})

    def arrivals(self, count):
        def mine():
            return [one for one in self.received if self.name in one.path]
        poll(lambda: len(mine()) >= count, self.attempts)
        return mine()

    def header(self, name, count):
        return [one.headers[name] for one in self.arrivals(count)]

    def states(self):
        rows = self.api.call("GET", f"/v1/deliveries?tenant={self.name}")
        return [row["state"] for row in reversed(rows["data"])]

    def expect_states(self, *states):
        poll_equal(self.states, list(states))

    def test_shopware_stamps_each_attempt_before_signing(self):
        self.respond(503)
        self.endpoint(profile="shopware", secret=SECRET, retry="1s")
        self.publish(id="own", payload={"timestamp": 1, "source": {"url": "u"}})
        times = []
        for number, got in enumerate(self.arrivals(2)):
            times.append(int(got.headers["webhook-timestamp"]))
            self.assertEqual(json.loads(got.body), {
                "timestamp": times[-1], "source": {
                    "url": "u", "eventId": "own",
                    "sequence": int(got.headers["X-Shopware-Sequence"])}})
            self.assertEqual(got.headers["X-Shopware-Attempt"], str(number))
            self.assertEqual(
                got.headers["shopware-shop-signature"],
                hmac.digest(SECRET.encode(), got.body, "sha256").hex())
        self.assertLess(*times)

    def test_shopware_keeps_the_producers_id_for_one_delivery(self):
        self.endpoint(profile="shopware")
        self.publish(id="given")
        self.publish(payload={"source": {"eventId": "in-the-body"}})
        self.publish(payload={"source": {"eventId": None}})
        self.publish(payload={"source": {"eventId": ""}})
        self.assertRegex(" ".join(self.header("X-Shopware-Event-Id", 4)),
                         "^given in-the-body( [0-9a-f]{32}){2}$")

    def test_shopware_gives_each_endpoint_a_stable_id(self):
        for _ in range(2):
            self.endpoint(profile="shopware", order_group="app")
        event = self.publish(id="by-http")
        sql(self.db, "select postrider.publish(%s, 'a.b', '{}', key => 'sql')",
            self.name)
        ids = set(self.header("X-Shopware-Event-Id", 4))
        self.assertRegex("".join(ids), "^[0-9a-f]{128}$")
        self.replay(event)
        self.assertEqual({json.loads(one.body)["source"]["eventId"]
                          for one in self.arrivals(6)}, ids)

    def test_railhook_signs_a_uuid_that_the_api_finds(self):
        made = self.endpoint(profile="railhook", ordering="strict")
        event = self.publish()
        [got] = self.arrivals(1)
        delivery = got.headers["X-Delivery-Id"]
        self.assertRegex(delivery, f"^{UUID}$")
        self.assertEqual(got.headers.get_all("webhook-id"), [delivery])
        self.assert_signed(made, got.headers, got.body)
        self.assertEqual(got.headers["X-Sequence-Number"], "1")
        self.assertRegex(got.headers["Idempotency-Key"],
                         f"^{uuid.UUID(got.headers['X-Event-Id'])}-{UUID}$")
        self.assertEqual(
            self.api.call("GET", f"/v1/deliveries/{delivery}")["event"],
            event["id"])

    def check_idempotency_keys(self, profile, start, **fields):
        self.respond(503)
        self.endpoint(profile=profile, retry="10ms")
        event = self.publish(id="order-17", **fields)
        for count in 2, 4:
            self.arrivals(count)
            self.replay(event)
        keys = self.header("Idempotency-Key", 6)
        self.assertRegex(keys[0], f"^{start}-{UUID}$")
        self.assertEqual(keys[::2], keys[1::2])
        self.assertEqual(len(set(keys)), 3)

    def test_railhook_key_changes_with_each_replay_but_no_retry(self):
        self.check_idempotency_keys("railhook", "order-17")

    def test_a_scheduled_delivery_is_no_replay(self):
        soon = datetime.now(timezone.utc) + timedelta(seconds=1)
        self.check_idempotency_keys("railhook", "order-17",
                                    deliver_at=soon.isoformat())

    def test_forward_key_of_an_event_that_another_node_accepted(self):
        with node(self.db, "node.role=api", "node.name=other") as (other, _):
            self.publish = lambda **fields: other.call("POST", "/v1/events", {
                "tenant": self.name, "type": "a.b", "payload": {}} | fields)
            self.check_idempotency_keys("railhook-forward", UUID)
        self.assertEqual(self.header("X-Forward-Attempt", 6), ["1", "2"] * 3)

    def test_webhook_id_can_only_be_the_delivery_id(self):
        for value in "x", "${event_id}", "${delivery_id | truncate:3}":
            self.assert_invalid("/template/headers/webhook-id",
                                template={"headers": {"webhook-id": value}})
        self.assert_invalid("unknown value",
                            template={"body": "${type | or:tipe | uuid}"})

    def test_relay_envelope_has_a_uuid_and_a_numeric_version(self):
        self.endpoint(profile="outbox-relay")
        versions = [1, 0, "01", "1.10", "v2", "9" * 20]
        for version in versions:
            self.publish(schema_version=version)
        bodies = [json.loads(one.body) for one in self.arrivals(len(versions))]
        self.assertEqual([one["schema_version"] for one in bodies], versions)
        self.assertRegex(bodies[0]["event_id"], f"^{UUID}$")

    def test_relay_passes_no_failed_message(self):
        self.respond(401)
        self.endpoint(profile="outbox-relay", format="raw",
                      retry="1ms attempts=unlimited")
        for number in range(3):
            self.publish(payload=number)
        for status in 401, 403, 410, 302, 400:
            self.respond(status)
            self.arrivals(len(self.arrivals(1)) + 21)
        self.respond(204)
        self.expect_states(*["succeeded"] * 3)
        *repeated, second, third = (one.body for one in self.arrivals(105))
        self.assertEqual((set(repeated), second, third), ({b"0"}, b"1", b"2"))

    def test_unlimited_attempts_end_only_as_configured(self):
        self.respond(422)
        made = self.endpoint(
            retry={"waits": ["50ms"], "max_attempts": "unlimited"},
            template={"body": "${payload.missing}"})
        path = f"/v1/endpoints/{made['id']}"
        self.publish()
        self.wait_for("template_failure", 2)
        self.api.call("PATCH", path, {"template": None})
        self.arrivals(2)
        self.api.call("PATCH", path, {"retry_statuses": "5xx"})
        self.expect_states("failed")

    def test_relay_is_never_evicted(self):
        for profile in "outbox-relay", None:
            made = self.endpoint(profile=profile)
            self.api.call("POST", f"/v1/endpoints/{made['id']}/pause", {})
        self.send_together(["a", "b"])
        sql(self.db, """
            update postrider.endpoint_health set held_max = 1 where paused;
            select postrider.trim_held(100)""")
        self.expect_states("held", "cancelled", "held", "held")

    def test_only_an_operator_chooses_unlimited_attempts(self):
        key = self.api.call("POST", "/v1/api-keys", {
            "name": "own", "scopes": ["manage"], "tenant": self.name})["key"]
        plain, relay = self.endpoint(), self.endpoint(profile="outbox-relay")
        for change in ({"profile": "outbox-relay"},
                       {"retry": "1s Attempts=Unlimited"}):
            for call in (("POST", "/v1/endpoints", self.fields(**change)),
                         ("PATCH", f"/v1/endpoints/{plain['id']}", change)):
                response = self.api.request(*call, key=key)
                self.assertEqual(response.status, 403, response.body)
                self.assertIn(b"attempts=unlimited", response.body)
        self.api.call("PATCH", f"/v1/endpoints/{relay['id']}",
                      {"retry": relay["retry"], "description": "d"}, key=key)

    def test_an_error_class_has_its_own_delays(self):
        self.respond(503)
        made = self.endpoint(
            retry={"waits": ["1h", "1h"], "on": {"5XX": ["10ms"]}})
        self.assertEqual(made["retry"], "1h 1h on=5xx 10ms")
        self.publish()
        self.expect_states("failed")
        self.assertEqual(len(self.attempts()), 3)
        self.assert_invalid("not an error class", retry="1s on=slow 5s")

    def test_gember_buses_subscribe_by_kind(self):
        for kind in "event", "command":
            made = self.endpoint(profile="gember", filter={"kind": [kind]},
                                 headers={"X-Bus": kind})
        self.assertEqual(made["ordering"], "none")
        command = self.publish(id="1", kind="command",
                               headers={"X-Message-Name": "App\\Ship"})
        self.replay(command)
        sql(self.db, """select postrider.publish_many(
            %s, array['a.b', 'a.c'], array['{}', '{}'], keys => array['2', '3'],
            kinds => array[null, 'command'])""", [self.name] * 2)
        names = "X-Message-Id", "X-Bus", "X-Message-Type", "X-Message-Name"
        self.assertEqual(
            sorted(zip(*(self.header(name, 4) for name in names))),
            [("1", "command", "command", "App\\Ship")] * 2
            + [("2", "event", "event", "a.b"),
               ("3", "command", "command", "a.c")])
        self.assertTrue(self.api.call(
            "POST", f"/v1/events/{command['id']}/match",
            {"endpoint": made["id"]})["matches"])
        self.assert_invalid("can list only", filter={"kind": ["commands"]})

    def test_failure_warning_names_the_row_and_the_kind(self):
        self.respond(400)
        self.endpoint(profile="gember")
        row = str(uuid.uuid4())
        self.publish(id=row, kind="command")
        lines = poll(lambda: [line for line in self.api.log.read_text()
                              .split("\n")[:-1] if row in line])
        entry = json.loads(lines[0])
        self.assertEqual((entry["level"], entry["event_key"], entry["kind"]),
                         ("warn", row, "command"))

    def test_new_settings_wait_for_older_nodes(self):
        sql(self.db, """
            insert into postrider.node (id, name, lease_ms, migrations, role)
            select gen_random_uuid(), 'old', 600000, first_migration - 1, 'api'
            from postrider.feature where name = 'system_profiles'""")
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        for change in (
                {"retry": "1s attempts=unlimited"}, {"retry": "1s on=429 2s"},
                {"format": "envelope-typed"}, {"filter": {"kind": ["event"]}},
                {"url": "amqp://u:p@127.0.0.1/%2f/messages"},
                {"url": "amqp://u:p@127.0.0.1",
                 "target": {"exchange": "x", "unroutable": "drop"}}):
            response = self.api.request("POST", "/v1/endpoints",
                                        self.fields(**change))
            self.assertEqual(response.status, 409, response.body)


if __name__ == "__main__":
    unittest.main()
