"""GET /v1/attempts/{id}/request shows what was sent, without secrets."""
import json
import unittest

from harness import sql
from insight_case import TenantInsightCase

REQUEST = "/v1/attempts/{id}/request"
MASK = "********"


class AttemptRequest(TenantInsightCase):
    settings = ("delivery.header_prefix=X-Shop-", "http.user_agent=shop/1")

    def check(self, attempt, webhook, masked=(), missing=()):
        request = self.get(REQUEST, attempt["id"], by=self.tenant)
        self.assertEqual((request["method"], request["url"]),
                         ("POST", self.origin + webhook.path))
        self.assertFalse(request["endpoint_changed"])
        expected = {name: MASK if name in masked else value
                    for name, value in webhook.headers.items()
                    if name.lower() not in ("host", "content-length", *missing)}
        self.assertLessEqual(set(masked), set(expected))
        shown = request["headers"]
        self.assertAlmostEqual(int(shown.pop("webhook-timestamp")),
                               int(expected.pop("webhook-timestamp")), delta=2)
        self.assertEqual(shown, expected)

    def test_equals_what_was_received_on_each_attempt(self):
        self.endpoint("/503", retry="1s", stream_sequence=True, profile="shop",
                      signature="v1 v1a",
                      auth={"type": "bearer", "token": "bearer-secret"},
                      headers={"X-Api-Key": "header-secret", "X-Region": "eu"})
        self.send(id="order-7", correlation_id="c1",
                  headers={"X-Session": "event-secret", "X-Plain": "1"})
        attempts = self.attempts(2)
        for attempt, webhook in zip(attempts[:2], self.received, strict=False):
            self.check(attempt, webhook, ("webhook-signature", "authorization",
                                          "X-Api-Key", "X-Session"))
        self.assertIn("order-7", self.cli("attempts", "request", attempt["id"]))
        self.refused(404, "not found", REQUEST.format(id=attempt["id"]),
                     self.other)

    def test_a_format_and_a_signature_in_another_header(self):
        self.endpoint(format="cloudevents-binary",
                      signature="header=X-Hub-Signature")
        self.send(deliver_at="2020-01-01T00:00:00Z")
        attempt, = self.attempts()
        signature, = (name for name in self.received[0].headers
                      if "signature" in name.lower())
        self.check(attempt, self.received[0], [signature])

    def test_a_batch_lacks_what_depends_on_its_other_items(self):
        self.endpoint(batch={})
        self.send()
        self.check(self.attempts()[0], self.received[0], ["webhook-signature"],
                   ("webhook-id", "x-shop-batch-size", "x-shop-sequence"))

    def test_a_read_only_portal_link_sees_no_custom_header_value(self):
        self.endpoint(headers={"X-Region": "eu"})
        self.send()
        attempt = self.attempts()[0]["id"]
        for read_only, value in (False, "eu"), (True, MASK):
            self.keys["portal"] = self.api.call(
                "POST", f"/v1/tenants/{self.tenant}/portal",
                {"read_only": read_only})["token"]
            request = self.get(REQUEST, attempt, "portal")
            self.assertEqual(request["headers"]["X-Region"], value)

    def test_later_changes(self):
        endpoint = self.endpoint("/old-token")
        self.send()
        attempt = self.attempts()[0]["id"]
        self.api.call("PATCH", f"/v1/endpoints/{endpoint}", {
            "url": self.origin + "/new",
            "headers": {"X-Copy": "is oauth-secret"},
            "auth": {"type": "oauth2", "token_url": self.origin + "/token",
                     "client_id": "a", "client_secret": "oauth-secret"}})
        request = self.get(REQUEST, attempt)
        self.assertEqual(request["url"], f"{self.origin}/{MASK}")
        self.assertTrue(request["endpoint_changed"])
        self.assertEqual(request["headers"]["authorization"], MASK)
        self.assertNotIn("oauth-secret", json.dumps(request))
        self.api.call("DELETE", f"/v1/endpoints/{endpoint}")
        self.assertIn("webhook-id", self.get(REQUEST, attempt)["headers"])
        sql(self.db, "delete from postrider.event where tenant = %s",
            self.tenant)
        self.refused(404, "no longer stored", REQUEST.format(id=attempt))

    def test_a_broker_has_no_method(self):
        url = f"{self.origin}/{self.tenant}"
        self.endpoint(url=url)
        self.send()
        attempt = self.attempts()[0]["id"]
        # Nothing is pending, so this broker is never dialled.
        for table in "endpoint_url", "endpoint":
            sql(self.db, f"update postrider.{table} set url = %s "
                "where url = %s", "amqp://mq.invalid/", url)
        request = self.get(REQUEST, attempt)
        self.assertEqual((request["method"], request["url"]),
                         (None, "amqp://mq.invalid/"))
        self.assertEqual(request["headers"]["X-Shop-Event-Type"], "order.paid")
        self.assertNotIn("user-agent", request["headers"])

    def test_an_attempt_without_a_request(self):
        self.act(self.endpoint(), "disable")
        self.send()
        self.assertEqual(self.get(REQUEST, self.attempts()[0]["id"]),
                         {"method": None, "url": None, "headers": {}})


if __name__ == "__main__":
    unittest.main()
