"""A profile supplies settings, and requests that its system's receivers take.
"""
import hashlib
import hmac
import json
import unittest

from harness import migrated_database, node, poll, receiver, sql

SECRET = "the-receivers-existing-secret"
FAILURES = 302, 400, 401, 403, 404, 410, 422, 429, 500, 501


def digest(message):
    return hmac.new(SECRET.encode(), message, hashlib.sha256).hexdigest()


class Profiles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = db = cls.enterClassContext(migrated_database())
        cls.statuses = {f"/{status}": status for status in FAILURES}
        cls.origin, cls.received = cls.enterClassContext(receiver(cls.statuses))
        cls.api, _ = cls.enterClassContext(node(db, "health.min_outage=1s"))
        cls.api.call("PUT", "/v1/tenants/t", {})

    def create(self, profile, path="/", **fields):
        self.received.clear()
        self.type = f"type{len(self.api.call('GET', '/v1/endpoints')['data'])}"
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": "t", "url": self.origin + path, "types": [self.type],
            "profile": profile, **fields})

    def patch(self, endpoint, **fields):
        return self.api.call("PATCH", f"/v1/endpoints/{endpoint['id']}", fields)

    def publish(self, **fields):
        return self.api.call("POST", "/v1/events?wait=30s", {
            "tenant": "t", "type": self.type, "payload": {"n": 1}, **fields})

    def assert_has(self, endpoint, **expected):
        self.assertEqual({name: endpoint[name] for name in expected}, expected)

    def test_settings(self):
        self.assert_has(
            self.create("shop"), retry="shop", timeout_seconds=20,
            connect_timeout_seconds=10, health_policy="shop", ordering="fifo",
            signature="shop", format="raw")
        self.assert_has(
            self.create("relay"), ordering="strict", gap_timeout_seconds=0,
            format="envelope", timeout_seconds=5)
        for name in "railhook-out", "railhook-in":
            self.assert_has(
                self.create(name), retry=name, timeout_seconds=30,
                ordering="none", retry_statuses="408,429,500-599",
                stream_sequence=False)
        self.assert_has(self.create(" Messages "), profile="messages",
                        retry="1s attempts=6")

    def test_given_fields_win_and_survive_an_echoed_profile(self):
        made = self.create("shop", timeout_seconds=3, retry="1s")
        self.assert_has(made, timeout_seconds=3, retry="1s", signature="shop")
        self.assert_has(self.patch(made, profile="shop", description="d"),
                        timeout_seconds=3, retry="1s")
        self.assert_has(self.patch(made, profile="relay", timeout_seconds=9),
                        timeout_seconds=9, format="envelope",
                        health_policy="default", connect_timeout_seconds=None)
        self.assert_has(self.patch(made, profile=None), profile=None,
                        format="envelope")

    def test_strict_railhook_endpoints_are_numbered(self):
        self.assert_has(self.create("railhook-out", ordering="strict"),
                        stream_sequence=True, gap_timeout_seconds=60)
        made = self.create("railhook-out", ordering="strict",
                           stream_sequence=False)
        self.assert_has(self.patch(made, ordering="strict"),
                        stream_sequence=False)
        made = self.create("railhook-out")
        self.assert_has(self.patch(made, ordering="strict"),
                        stream_sequence=True)
        self.assert_has(self.patch(made, ordering="none"),
                        stream_sequence=False)

    def test_shop_request(self):
        self.create("shop", secret=SECRET, headers={
            "x-shopware-attempt": "9", "X-Shopware-Other": "kept"})
        event = self.publish()
        got, = self.received
        self.assertEqual(got.headers["shopware-shop-signature"],
                         digest(got.body))
        self.assertEqual(got.headers["X-Shopware-Event-Id"], event["id"])
        self.assertEqual(got.headers["X-Shopware-Sequence"],
                         got.headers["X-Postrider-Sequence"])
        self.assertEqual(got.headers.get_all("X-Shopware-Attempt"), ["0"])
        self.assertEqual(got.headers["X-Shopware-Other"], "kept")

    def test_railhook_out_request(self):
        made = self.create("railhook-out", secret=SECRET)
        event = self.publish()
        got, = self.received
        time = got.headers["X-Timestamp"]
        self.assertEqual(time, got.headers["webhook-timestamp"] + "000")
        self.assertEqual(
            got.headers["X-Signature"],
            f"t={time},v1={digest(f'{time}.'.encode() + got.body)}")
        self.assertRegex(got.headers["webhook-signature"], "^v1,")
        self.assertEqual(got.headers["X-Event-Id"], event["id"])
        self.assertEqual(got.headers["X-Delivery-Id"],
                         got.headers["webhook-id"])
        self.assertEqual(got.headers["X-Sequence-Number"], "0")
        self.assertEqual(got.headers["Idempotency-Key"],
                         f"{event['id']}-{made['id']}")

    def test_railhook_in_request(self):
        self.create("railhook-in")
        event = self.publish(correlation_id="req-7")
        got, = self.received
        self.assertEqual(got.headers["X-Incoming-Event-Id"], event["id"])
        self.assertEqual(got.headers["X-Incoming-Request-Id"], "req-7")
        self.assertEqual(got.headers["X-Forward-Attempt"], "1")

    def test_relay_request(self):
        self.create("relay")
        self.publish(id="own-id")
        self.assertEqual(json.loads(self.received[0].body)["event_id"],
                         "own-id")

    def test_auth_failures_and_redirects_are_not_retried(self):
        for profile in "shop", "relay", "railhook-out", "messages":
            for status in 302, 401, 403:
                with self.subTest(profile=profile, status=status):
                    made = self.create(profile, f"/{status}", retry="10ms")
                    self.patch(made, retry_statuses=None)
                    self.assertEqual(self.publish()["outcome"], "failed")
                    self.assertEqual(len(self.received), 1)

    def test_svix_request_and_settings(self):
        made = self.create("svix")
        self.assert_has(made, ordering="none", timeout_seconds=30,
                        retry="5s 5m 30m 2h 5h 10h 10h jitter=20%")
        self.assertEqual(sql(self.db, """
            select distinct max_age = '96h' from postrider.endpoint
            where retry = %s""", made["retry"]), [(True,)])
        self.publish()
        got, = self.received
        newest = self.api.call("GET", "/api/v1/app/t/msg")["data"][0]
        self.assertEqual(got.headers["svix-id"], newest["id"])
        self.assertRegex(got.headers["svix-signature"], "^v1,")
        self.assertRegex(got.headers["webhook-signature"], "^v1,")

    def test_svix_retries_every_failure(self):
        for status in FAILURES:
            with self.subTest(status=status):
                self.create("svix", f"/{status}", retry="10ms attempts=4")
                path = self.api.only_delivery(self.publish()["id"])
                self.assertEqual(len(self.received), 4)
                self.assertEqual(self.api.call("GET", path)["reason"],
                                 "exhausted")

    def test_an_open_circuit_loses_no_svix_delivery(self):
        for status in 401, 410:
            self.statuses["/outage"] = status
            made = self.create("svix", "/outage", retry="300ms attempts=100")
            for _ in range(20):
                self.api.call("POST", "/v1/events", {
                    "tenant": "t", "type": self.type, "payload": {}})
            self.assertTrue(poll(lambda id=made["id"]: self.api.call(
                "GET", f"/v1/endpoints/{id}")["health"]["state"] == "degraded"))
            del self.statuses["/outage"]
            self.assertTrue(poll(lambda id=made["id"]: [
                one["state"] for one in self.api.call(
                    "GET", f"/v1/deliveries?endpoint={id}")["data"]
            ] == ["succeeded"] * 20))

    def test_each_system_retries_its_own_statuses(self):
        for profile, attempts in ("shop", 2), ("railhook-out", 1):
            self.create(profile, "/404", retry="10ms")
            self.publish()
            self.assertEqual(len(self.received), attempts, profile)


if __name__ == "__main__":
    unittest.main()
