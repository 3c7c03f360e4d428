"""A node, and a scripted receiver for endpoints with `batch`."""
import base64
import hmac
import http.server
import json
import threading
import time
from contextlib import suppress
from dataclasses import dataclass
from email.message import Message
from typing import Any

from harness import poll, sql
from node_case import NodeCase


@dataclass
class Batch:
    path: str
    headers: Message
    body: bytes
    items: list[Any]
    at: float
    status: int = 0

    @property
    def numbers(self) -> list[int]:
        return [item["data"]["n"] for item in self.items]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        batch = Batch(self.path, self.headers, body, json.loads(body),
                      time.monotonic())
        case = self.server.case
        case.batches.append(batch)
        batch.status = case.answer(batch)
        with suppress(ConnectionError):
            self.send_response_only(batch.status)
            self.send_header("Content-Length", "0")
            self.end_headers()


class BatchCase(NodeCase):
    """Each test has its own tenant. `answer` gives the status for a batch."""

    def setUp(self):
        super().setUp()
        self.batches = []
        self.answer = lambda batch: 204
        server = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        server.socket.listen(64)
        server.case = self
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        self.origin = f"http://127.0.0.1:{server.server_port}"

    def create(self, size=100, wait_ms=0, name="a", **fields):
        self.endpoint = self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": f"{self.origin}/{name}",
            "types": [name],
            "batch": {"max_events": size, "max_wait_ms": wait_ms}} | fields)
        self.path = f"/v1/endpoints/{self.endpoint['id']}"

    def publish(self, count, start=0, kind="'a'", padding="0"):
        """Commits numbered events; `kind` and `padding` are SQL over `n`."""
        sql(self.db, f"""
            select postrider.publish(%s, {kind}, jsonb_build_object(
                     'n', n, 'pad', repeat('x', {padding})))
            from generate_series(%s, %s) as n""",
            self.tenant, start, start + count - 1)

    def accepted(self):
        return [n for batch in self.batches if batch.status == 204
                for n in batch.numbers]

    def sizes(self):
        return [len(batch.items) for batch in self.batches]

    def query(self, statement):
        """`{}` stands for the ids of this test's endpoints."""
        return sql(self.db, statement.format(
            "(select id from postrider.endpoint where tenant = %s)"),
            self.tenant)

    def finish(self):
        poll(lambda: not self.query(
            "select 1 from postrider.delivery where endpoint in {} limit 1"),
            lambda: f"deliveries remain after {self.sizes()}")

    def attempts(self):
        """Counts the recorded attempts by their number and status."""
        return {(number, status): count for number, status, count in self.query(
            """select number, status, count(*) from postrider.any_attempt
               where sent and endpoint in {} group by 1, 2""")}

    def verify(self, batch):
        key = base64.b64decode(self.endpoint["secret"].removeprefix("whsec_"))
        head = "{webhook-id}.{webhook-timestamp}.".format_map(batch.headers)
        mac = hmac.digest(key, head.encode() + batch.body, "sha256")
        self.assertEqual(batch.headers["webhook-signature"],
                         "v1," + base64.b64encode(mac).decode())
