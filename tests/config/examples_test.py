"""A node started from each file in config/examples delivers."""
import hashlib
import hmac
import json
import time
import unittest
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path

import harness
from declared import TENANT, DeclaredTest

EXAMPLES = Path(__file__).resolve().parents[2] / "config/examples"
SECRET = "a-secret-that-the-receiver-already-has"


def hex_mac(message):
    return hmac.new(SECRET.encode(), message, hashlib.sha256).hexdigest()


class Examples(DeclaredTest):
    @contextmanager
    def example(self, name):
        self.variables = dict.fromkeys(
            ("APP_SECRET", "WEBHOOK_SECRET", "BILLING_TOKEN"), SECRET)
        text = (EXAMPLES / f"{name}.toml").read_text("utf-8").replace(
            "https://receiver.example", self.origin)
        with self.node(self.write(text)) as api:
            self.assertEqual(set(self.endpoints("profile").values()), {name})
            self.assertEqual(
                api.call("POST", "/v1/config/check")["changes"], [])
            yield api

    def test_every_example_has_a_test(self):
        for file in EXAMPLES.glob("*.toml"):
            name = file.stem.replace("-", "_")
            relay = Path(__file__).parents[1] / f"sources/{name}_test.py"
            self.assertTrue(relay.exists() or f"test_{name}" in dir(self), name)

    def test_shopware(self):
        with self.example("shopware"):
            self.sql("select postrider.publish('shop', type, '{}') "
                     "from unnest(%s) as type",
                     ["order.placed", "order.paid"] * 5)
            harness.poll(lambda: len(self.received) == 10)
        self.assertEqual([each.path for each in self.received],
                         ["/erp/order-placed", "/erp/order-paid"] * 5)
        first = self.received[0]
        self.assertEqual(first.headers["shopware-shop-signature"],
                         hex_mac(first.body))

    def test_outbox_relay(self):
        with self.example("outbox-relay"):
            body = json.loads(self.deliver("orders", "order.placed").body)
        self.assertEqual((body["event_name"], body["payload"]),
                         ("order.placed", {"order": 17}))

    def test_railhook(self):
        with self.example("railhook"):
            webhook = self.deliver("project")
        stamp = webhook.headers["X-Timestamp"]
        self.assertIn(hex_mac(f"{stamp}.".encode() + webhook.body),
                      webhook.headers["X-Signature"])
        self.assertEqual(webhook.headers["X-Sequence-Number"], "1")

    def test_railhook_forward(self):
        body = b'{"id": "evt_1", "type": "invoice.paid"}'
        now = int(time.time())
        signature = f"t={now},v1=" + hex_mac(f"{now}.".encode() + body)
        with self.example("railhook-forward") as api, closing(
                HTTPConnection("127.0.0.1", api.port)) as stripe:
            stripe.request("POST", "/in/stripe", body,
                           {"Stripe-Signature": signature, "X-Request-Id": "1"})
            self.assertEqual(stripe.getresponse().status, 200)
            harness.poll(lambda: self.received)
        self.assertEqual(self.received[0].body, body)
        headers = self.received[0].headers
        self.assertEqual(headers["Authorization"], f"Bearer {SECRET}")
        self.assertEqual(headers["X-Forward-Attempt"], "1")
        self.assertEqual(headers["X-Incoming-Request-Id"], "1")

    def test_home_made(self):
        with self.example("home-made"):
            webhook = self.deliver()
        self.assertEqual(webhook.headers["X-Acme-Signature"],
                         "sha256=" + hex_mac(webhook.body))
        self.assertEqual(webhook.headers["X-Acme-Version"], "2")
        self.assertEqual(webhook.headers["X-Acme-Topic"], "order.paid")
        self.assertEqual(json.loads(webhook.body)["data"], {"order": 17})

    def test_incidents_to_slack(self):
        self.variables = {"SLACK_WEBHOOK_URL": f"{self.origin}/slack"}
        self.statuses["/orders"] = 400
        text = (EXAMPLES / "incidents-to-slack.toml").read_text().replace(
            '"templates/', f'"{EXAMPLES}/templates/')
        file = self.write(text + TENANT + self.endpoint("orders"))
        with self.node(file, "notifications.failing_after=0s"):
            self.deliver()
            harness.poll(lambda: len(self.received) == 2)
        self.assertEqual(self.received[1].path, "/slack")
        shown = json.loads(self.received[1].body)["blocks"][0]["text"]["text"]
        title, payload = shown.split("\n")
        self.assertEqual(title, "incident.opened")
        self.assertEqual(json.loads(payload)["uid"], "orders")
        self.assertIn("HTTP 400", json.loads(payload)["message"])

    def test_gember(self):
        with self.example("gember") as api:
            self.assertEqual(self.deliver("app").path, "/events")
            api.call("POST", "/v1/events", {
                "tenant": "app", "type": "command.ship", "kind": "command",
                "payload": {}})
            harness.poll(lambda: self.received[-1].path == "/commands")


if __name__ == "__main__":
    unittest.main()
