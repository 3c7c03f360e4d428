"""An API node, a worker that owns every partition, and a scripted receiver."""
import http.server
import json
import threading
import time
import unittest
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from email.message import Message

from harness import migrated_database, node, poll


@dataclass
class Request:
    path: str
    headers: Message
    body: bytes
    at: float

    @property
    def number(self):
        return json.loads(self.body)["n"]


def in_seconds(seconds):
    return (datetime.now(timezone.utc) + timedelta(seconds=seconds)).isoformat()


class LifecycleCase(unittest.TestCase):
    settings = ()

    def respond(self, request):
        """Returns a status, or a status, headers and a body."""
        return 204

    def setUp(self):
        self.requests = []
        self.db = self.enterContext(migrated_database())
        self.api, _ = self.enterContext(
            node(self.db, "node.role=api", "node.name=api", *self.settings))
        self.enterContext(node(self.db, "node.name=worker", *self.settings))
        self.origin = self.listen()
        self.api.call("PUT", "/v1/tenants/acme", {})

    def listen(self):
        case = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                request = Request(
                    self.path, self.headers,
                    self.rfile.read(int(self.headers["Content-Length"])),
                    time.time())
                case.requests.append(request)
                response = case.respond(request)
                status, headers, body = (response if isinstance(response, tuple)
                                         else (response, {}, b""))
                self.send_response_only(status)
                for name, value in headers.items():
                    self.send_header(name, value)
                self.send_header("Content-Length", len(body))
                self.end_headers()
                self.wfile.write(body)

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 128

        server = self.enterContext(Server(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def endpoint(self, name="a", **fields):
        """Creates an endpoint for the event type `name`; returns its path."""
        created = self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "url": f"{self.origin}/{name}", "types": [name],
            **fields})
        return f"/v1/endpoints/{created['id']}"

    def publish(self, numbers, name="a", **fields):
        """Publishes a batch, and returns the events' ids."""
        results = self.api.call("POST", "/v1/events/batch", [
            {"tenant": "acme", "type": name, "payload": {"n": n}, **fields}
            for n in numbers])["results"]
        return [result["id"] for result in results]

    def get(self, path):
        return self.api.call("GET", path)

    def post(self, path):
        return self.api.request("POST", path, {}).status

    def numbers(self):
        return [request.number for request in self.requests]

    def wait(self, condition):
        self.assertTrue(poll(condition))

    def wait_state(self, delivery, state):
        poll(lambda: self.get(delivery)["state"] == state)
        self.assertEqual(self.get(delivery)["state"], state)
