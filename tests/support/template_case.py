"""A node, and a receiver for any method, for tests of request templates."""
import base64
import http.server
import threading
from dataclasses import dataclass
from email.message import Message

from harness import poll
from portal_case import PortalCase


@dataclass
class Received:
    method: str
    headers: Message
    body: bytes


class Handler(http.server.BaseHTTPRequestHandler):
    """Echoes the Authorization header, as a careless receiver would."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        case = self.server.case
        case.requests.append(Received(self.command, self.headers, body))
        self.send_response_only(case.statuses.pop(0) if case.statuses else 200)
        self.end_headers()
        self.wfile.write(self.headers.get("Authorization", "").encode())

    do_PUT = do_PATCH = do_POST


class TemplateCase(PortalCase):
    def setUp(self):
        super().setUp()
        self.requests, self.statuses = [], []
        self.origin = self.listen()

    def listen(self):
        server = self.enterContext(
            http.server.HTTPServer(("127.0.0.1", 0), Handler))
        server.case = self
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def publish(self, payload=b"{}", **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "order.paid",
            "content_type": "application/json",
            "payload_base64": base64.b64encode(payload).decode(),
            **fields})["id"]

    def next_request(self):
        poll(lambda: self.requests)
        return self.requests.pop(0)

    def send(self, payload=b"{}", **fields):
        self.publish(payload, **fields)
        return self.next_request()

    def invalid(self, method, path, body):
        """Expects 422, and returns the first error's pointer and text."""
        response = self.api.request(method, path, body)
        self.assertEqual(response.status, 422, (body, response.body[:500]))
        return "{pointer} {detail}".format_map(response.json()["errors"][0])
