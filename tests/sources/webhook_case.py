"""A test case with a node, a receiver and helpers that post webhooks."""
import hmac
import http.client
import time
import uuid
from contextlib import closing
from typing import Any

import harness
from harness import poll, sql
from runtime_case import Node, SourceCase
from shared_node_case import SharedNodeCase

SECRET = "the-provider's-secret"


def hex_mac(message: bytes, secret: str = SECRET, name: str = "sha256") -> str:
    return hmac.new(secret.encode(), message, name).hexdigest()


def github(body: bytes, secret: str = SECRET, delivery: str = "",
           event: str = "push") -> dict[str, str]:
    return {"X-Hub-Signature-256": "sha256=" + hex_mac(body, secret),
            "X-GitHub-Delivery": delivery or str(uuid.uuid4()),
            "X-GitHub-Event": event}


def stripe(body: bytes, age: int = 0) -> dict[str, str]:
    sent = int(time.time()) - age
    mac = hex_mac(f"{sent}.".encode() + body)
    return {"Stripe-Signature": f"t={sent},v1={'0' * 64},v1={mac},v0=x"}


def post(port: int, path: str, body: Any, headers: dict[str, str],
         method: str = "POST") -> harness.Response:
    with closing(http.client.HTTPConnection(
            "127.0.0.1", port, timeout=harness.TIMEOUT)) as connection:
        connection.request(method, path, body,
                           {"Content-Type": "application/json"} | headers)
        response = connection.getresponse()
        return harness.Response(response.status, response.headers,
                                response.read())


class WebhookCase(SourceCase):
    node: Node

    def put(self, name: str, provider: str = "github", **keys: Any) -> Any:
        return self.node.api.call("PUT", f"/v1/sources/{self.id_of(name)}", {
            "tenant": self.tenant, "provider": provider,
            "secret": SECRET} | keys)

    def post(self, name: str, body: Any,
             headers: dict[str, str]) -> harness.Response:
        return post(self.node.api.port, f"/in/{self.id_of(name)}", body,
                    headers)

    def status_with(self, name: str, secret: str = SECRET,
                    node: Node | None = None) -> int:
        """The status of a GitHub webhook that is signed with `secret`."""
        return post((node or self.node).api.port, f"/in/{self.id_of(name)}",
                    b"{}", github(b"{}", secret)).status

    def types(self) -> list[str]:
        return [row[0] for row in sql(
            self.db, "select type from postrider.event where tenant = %s "
            "order by first_delivery", self.tenant)]

    def delivered(self, count: int) -> list[harness.Webhook]:
        self.assertTrue(poll(lambda: len(self.received) >= count))
        return list(self.received)

    def rejections(self, name: str, node: Node | None = None) -> dict[str, int]:
        counts: dict[str, int] = {}
        path = f"/v1/sources/{self.id_of(name)}/rejections?limit=250"
        for row in (node or self.node).api.call("GET", path)["data"]:
            counts[row["reason"]] = counts.get(row["reason"], 0) + row["count"]
        return counts


class SharedWebhookCase(SharedNodeCase, WebhookCase):
    """The tenant has one endpoint, for every type."""

    def setUp(self) -> None:
        super().setUp()
        self.node.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "types": ["*"],
            "url": self.origin + "/hook"})
        self.addCleanup(self.node.api.call, "DELETE",
                        f"/v1/tenants/{self.tenant}?endpoints=delete")
