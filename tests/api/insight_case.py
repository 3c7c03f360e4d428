"""A test case with its own database and helpers for the inspection routes."""
import unittest
from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode

import jsonschema

from harness import API_KEY, migrated_database, node, poll, postrider, receiver


def minutes_ago(minutes):
    return (datetime.now(UTC) - timedelta(minutes=minutes)).isoformat()


class InsightCase(unittest.TestCase):
    """The receiver answers /503 and /400 with those statuses."""

    def setUp(self):
        self.db = self.enterContext(migrated_database())
        self.statuses = {"/503": 503, "/400": 400}
        self.origin, self.received = self.enterContext(receiver(self.statuses))

    def start(self, *settings):
        """Starts the node that the helpers use, with tenants acme and other."""
        self.api, _ = self.enterContext(node(self.db, *settings))
        self.document = self.api.call("GET", "/openapi.json")
        self.keys = {}
        for tenant in "acme", "other":
            self.api.call("PUT", f"/v1/tenants/{tenant}",
                          {"name": tenant.title()})
            self.keys[tenant] = self.api.call("POST", "/v1/api-keys", {
                "tenant": tenant, "scopes": ["read"]})["key"]

    def get(self, route, of="", by="", **query):
        """Calls a route, as the tenant `by`, and checks it against OpenAPI."""
        path = f"{route.format(id=of)}?{urlencode(query)}"
        body = self.api.call("GET", path, key=self.keys.get(by, ""))
        response = self.document["paths"][route]["get"]["responses"]["200"]
        jsonschema.validate(
            body, response["content"]["application/json"]["schema"]
            | {"components": self.document["components"]})
        return body

    def refused(self, status, message, path, by="", **query):
        response = self.api.request("GET", f"{path}?{urlencode(query)}",
                                    key=self.keys.get(by, ""))
        self.assertEqual(response.status, status, response.body)
        self.assertIn(message, response.json()["detail"])

    def endpoint(self, path="/ok", tenant="acme", types=("*",), **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "url": self.origin + path, "types": types,
            **fields})["id"]

    def act(self, endpoint, action, **body):
        self.api.call("POST", f"/v1/endpoints/{endpoint}/{action}", body)

    def send(self, tenant="acme", count=1, **fields):
        for _ in range(count):
            event = self.api.call("POST", "/v1/events", {
                "tenant": tenant, "type": "order.paid", "payload": {}} | fields)
        return event["id"]

    def degrade(self, endpoint):
        """Publishes until the circuit of a failing endpoint of acme opens."""
        self.wait(lambda: self.send() and self.get(
            "/v1/endpoints/{id}/health", endpoint)["state"] == "degraded")

    def attempts(self, count=1, **query):
        """Waits for that many attempts, and returns them oldest first."""
        self.wait(
            lambda: len(self.get("/v1/attempts", **query)["data"]) >= count)
        return self.get("/v1/attempts", **query)["data"][::-1]

    def wait(self, condition):
        result = poll(condition)
        self.assertTrue(result, "the condition never became true")
        return result

    def cli(self, *words):
        return postrider(*words, "--url", f"http://127.0.0.1:{self.api.port}",
                         "--token-file", str(API_KEY))
