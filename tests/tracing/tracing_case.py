"""A database, a receiver and a collector for each test."""
import json
import os
import re
import unittest
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any
from unittest import mock

from harness import Client, migrated_database, node, poll, receiver, sql
from mock_collector import Collector

TRACE, PARENT = "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"
SAMPLED = f"00-{TRACE}-{PARENT}-01"


@contextmanager
def otel(**variables: str) -> Iterator[None]:
    """Makes these, named without `OTEL_`, the only OpenTelemetry variables."""
    others = {name: value for name, value in os.environ.items()
              if not name.startswith("OTEL_")}
    ours = {f"OTEL_{name}": value for name, value in variables.items()}
    with mock.patch.dict(os.environ, others | ours, clear=True):
        yield


def traceparent(span: dict[str, Any]) -> str:
    return f"00-{span['traceId']}-{span['spanId']}-01"


class TracingCase(unittest.TestCase):
    def setUp(self) -> None:
        self.db = self.enterContext(migrated_database())
        self.statuses: dict[str, int] = {}
        self.origin, self.webhooks = self.enterContext(receiver(self.statuses))
        self.collector = self.enterContext(Collector())
        self.nodes = self.enterContext(ExitStack())

    def start(self, *settings: str, **variables: str) -> Client:
        """Starts a node that exports to the collector; `nodes` stops it."""
        with otel(**{"EXPORTER_OTLP_ENDPOINT": self.collector.url,
                     "BSP_SCHEDULE_DELAY": "20"} | variables):
            self.api, self.admin = self.nodes.enter_context(
                node(self.db, *settings))
        self.api.call("PUT", "/v1/tenants/acme", {})
        return self.api

    def endpoint(self, path: str = "/hook", **fields: Any) -> dict[str, Any]:
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "url": self.origin + path, "types": ["paid"],
            "retry": "100ms attempts=2", "ordering": "none"} | fields)

    def publish(self, **fields: Any) -> dict[str, Any]:
        return self.api.call("POST", "/v1/events", {
            "tenant": "acme", "type": "paid", "payload": {}} | fields)

    def publish_in_sql(self, *traceparents: str | None) -> None:
        sql(self.db, """
            select postrider.publish('acme', 'paid', '{}'::jsonb,
                                     traceparent => given)
            from unnest(%s::text[]) as given""", list(traceparents))

    def delivered(self, count: int) -> list[str | None]:
        """The `traceparent` headers, once so many requests have arrived."""
        poll(lambda: len(self.webhooks) >= count,
             lambda: f"{len(self.webhooks)} of {count} requests")
        self.assertEqual(len(self.webhooks), count)
        return [one.headers["traceparent"] for one in self.webhooks]

    def assert_has(self, span: dict[str, Any],
                   expected: dict[str, Any]) -> None:
        self.assertEqual({key: span.get(key) for key in expected}, expected)

    def counted(self, result: str) -> int:
        page = self.admin.request("GET", "/metrics").body.decode()
        series = f'postrider_trace_spans_total{{result="{result}"}}'
        return int(re.findall(series + r" (\d+)", page)[0])

    def logged(self, component: str) -> list[dict[str, Any]]:
        assert self.api.log
        complete = self.api.log.read_text().split("\n")[:-1]
        lines = [json.loads(line) for line in complete if line.startswith("{")]
        return [line for line in lines if line["component"] == component]

    def warnings(self) -> list[str]:
        return [line["msg"] for line in self.logged("tracing")
                if line["level"] == "warn"]
