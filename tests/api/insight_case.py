"""Test cases with helpers for the inspection routes."""
import unittest
import uuid
from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode

from harness import API_KEY, migrated_database, node, poll, postrider, receiver
from node_case import NodeCase
from openapi_document import Document


def minutes_ago(minutes):
    return (datetime.now(UTC) - timedelta(minutes=minutes)).isoformat()


class InsightHelpers(unittest.TestCase):
    """The receiver answers /503 and /400 with those statuses."""

    tenant, other = "acme", "other"

    def start_receiver(self):
        self.statuses = {"/503": 503, "/400": 400}
        self.origin, self.received = self.enterContext(receiver(self.statuses))

    def create_tenants(self):
        self.keys = {}
        for tenant, name in (self.tenant, "Acme"), (self.other, "Other"):
            self.api.call("PUT", f"/v1/tenants/{tenant}", {"name": name})
            self.keys[tenant] = self.api.call("POST", "/v1/api-keys", {
                "tenant": tenant, "scopes": ["read"]})["key"]

    def get(self, route, of="", by="", **query):
        """Calls a route, as the tenant `by`, and checks it against OpenAPI."""
        path = f"{route.format(id=of)}?{urlencode(query)}"
        body = self.api.call("GET", path, key=self.keys.get(by, ""))
        self.document.check_response(route, body)
        return body

    def refused(self, status, message, path, by="", **query):
        response = self.api.request("GET", f"{path}?{urlencode(query)}",
                                    key=self.keys.get(by, ""))
        self.assertEqual(response.status, status, response.body)
        self.assertIn(message, response.json()["detail"])

    def endpoint(self, path="/ok", tenant="", types=("*",), **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": tenant or self.tenant, "url": self.origin + path,
            "types": types, **fields})["id"]

    def act(self, endpoint, action, **body):
        self.api.call("POST", f"/v1/endpoints/{endpoint}/{action}", body)

    def send(self, tenant="", count=1, **fields):
        for _ in range(count):
            event = self.api.call("POST", "/v1/events", {
                "tenant": tenant or self.tenant, "type": "order.paid",
                "payload": {}} | fields)
        return event["id"]

    def degrade(self, endpoint):
        """Publishes until the circuit of a failing endpoint opens."""
        poll(lambda: self.send() and self.get(
            "/v1/endpoints/{id}/health", endpoint)["state"] == "degraded")

    def attempts(self, count=1, **query):
        """Waits for that many attempts, and returns them oldest first."""
        poll(lambda: len(self.get("/v1/attempts", **query)["data"]) >= count)
        return self.get("/v1/attempts", **query)["data"][::-1]

    def cli(self, *words):
        return postrider(*words, "--url", f"http://127.0.0.1:{self.api.port}",
                         "--token-file", str(API_KEY))


class InsightCase(InsightHelpers):
    """A database for each test, for what covers the whole installation."""

    def setUp(self):
        self.db = self.enterContext(migrated_database())
        self.start_receiver()

    def start(self, *settings):
        """Starts the node that the helpers use, with tenants acme and other."""
        self.api, _ = self.enterContext(node(self.db, *settings))
        self.document = Document(self.api)
        self.create_tenants()


class TenantInsightCase(InsightHelpers, NodeCase):
    """A node for the class, and two tenants for each test."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.document = Document(cls.api)

    def setUp(self):
        self.start_receiver()
        self.tenant, self.other = (f"t{uuid.uuid4().hex}" for _ in range(2))
        self.create_tenants()
        # Otherwise retries would go to the port of a closed receiver.
        for tenant in self.tenant, self.other:
            self.addCleanup(self.api.call, "DELETE",
                            f"/v1/tenants/{tenant}?endpoints=delete")

    def attempts(self, count=1, **query):
        return super().attempts(count, tenant=self.tenant, **query)
