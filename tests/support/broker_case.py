"""A node, and a tenant for each test, for tests of broker endpoints."""
import base64
import hmac
from typing import Any

from harness import poll, sql
from node_case import NodeCase


class BrokerCase(NodeCase):
    """`name` is the test's tenant, and can name its topic or queue."""

    settings: tuple[str, ...] = ("guard.brokers=127.0.0.1/32",)

    def setUp(self) -> None:
        super().setUp()
        self.name = self.tenant

    def defaults(self) -> dict[str, Any]:
        """The fields of an endpoint that a test does not override."""
        return {}

    def fields(self, **changes: Any) -> dict[str, Any]:
        return ({"tenant": self.name, "types": ["order.paid"],
                 "retry": "200ms attempts=100"} | self.defaults() | changes)

    def endpoint(self, **fields: Any) -> dict[str, Any]:
        made = self.api.call("POST", "/v1/endpoints", self.fields(**fields))
        self.addCleanup(self.api.call, "DELETE", f"/v1/endpoints/{made['id']}")
        return made

    def force_url(self, url: str) -> None:
        """Gives the tenant's endpoints a URL that the API would refuse."""
        sql(self.db, "update postrider.endpoint set url = %s where tenant = %s",
            url, self.name)

    def probe(self, endpoint: dict[str, Any]) -> tuple[str, str]:
        """The error, or `succeeded`, and the detail of a test message."""
        result = self.api.call(
            "POST", f"/v1/endpoints/{endpoint['id']}/test", {})
        return (result.get("error") or result["outcome"],
                result.get("detail") or "")

    def send(self, payload: Any, **fields: Any) -> None:
        if isinstance(payload, bytes):
            fields |= {"payload_base64": base64.b64encode(payload).decode(),
                       "content_type": "application/octet-stream"}
        else:
            fields["payload"] = payload
        self.api.call("POST", "/v1/events",
                      {"tenant": self.name, "type": "order.paid"} | fields)

    def send_together(self, payloads: list[str]) -> None:
        """Publishes JSON strings in one transaction."""
        sql(self.db, """
            select postrider.publish(%s, 'order.paid', to_jsonb(p))
            from unnest(%s::text[]) as p""", self.name, payloads)

    def attempts(self) -> list[tuple[str, str, bool]]:
        """The error, or `succeeded`, the detail and whether it was the last."""
        return sql(self.db, """
            select coalesce(nullif(a.error::text, ''), a.outcome::text),
                   coalesce(a.response, ''), a.final
            from (table postrider.any_attempt offset 0) a
            join postrider.endpoint e on e.id = a.endpoint
            where e.tenant = %s order by a.at""", self.name)

    def errors(self) -> list[str]:
        return [attempt[0] for attempt in self.attempts()]

    def wait_for(self, error: str, count: int = 1) -> None:
        poll(lambda: self.errors().count(error) >= count,
             lambda: self.attempts()[-5:])

    def assert_retried_without_backoff(self, url: str) -> None:
        """With nothing listening at `url`. The default schedule alone would
        make the fourth attempt after 5 minutes."""
        self.endpoint(url=url, retry=None, timeout_seconds=1)
        self.send(1)
        for count in range(1, 5):
            poll(lambda: len(self.attempts()) >= count, self.attempts)
        self.assertEqual({final for _, _, final in self.attempts()}, {False})

    def assert_invalid(self, text: str, **fields: Any) -> None:
        response = self.api.request("POST", "/v1/endpoints",
                                    self.fields(**fields))
        self.assertEqual(response.status, 422, response.body)
        self.assertIn(text, response.body.decode())

    def assert_signed(self, endpoint: dict[str, Any], headers: dict[str, str],
                      body: bytes) -> None:
        key = base64.b64decode(endpoint["secret"].removeprefix("whsec_"))
        head = "{webhook-id}.{webhook-timestamp}.".format_map(headers)
        digest = hmac.digest(key, head.encode() + body, "sha256")
        self.assertEqual(headers["webhook-signature"],
                         "v1," + base64.b64encode(digest).decode())
