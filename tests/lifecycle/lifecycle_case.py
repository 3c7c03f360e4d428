"""An API node, workers that own every partition, and a scripted receiver."""
import http.server
import json
import threading
import time
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from email.message import Message

from empty_queue_case import EmptyQueueCase
from harness import node, poll, poll_equal, sql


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


class LifecycleCase(EmptyQueueCase):
    workers = ("worker",)

    def respond(self, request):
        """Returns a status, or a status, headers and a body."""
        return 204

    def setUp(self):
        self.requests = []
        self.origin = self.listen()
        super().setUp()
        # An SQL condition for the rows of this test's endpoints.
        self.own = ("endpoint in (select id from postrider.endpoint "
                    f"where tenant = '{self.tenant}')")

    def start_nodes(self, enter):
        self.api, self.admin = enter(
            node(self.db, "node.role=api", "node.name=api", *self.settings))
        for name in self.workers:
            enter(node(self.db, f"node.name={name}", *self.settings))
        shares = "select count(owner) from postrider.partition group by owner"
        poll_equal(lambda: sql(self.db, shares),
                   [(256 // len(self.workers),)] * len(self.workers))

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
            "tenant": self.tenant, "url": f"{self.origin}/{name}",
            "types": [name], **fields})
        return f"/v1/endpoints/{created['id']}"

    def endpoint_elsewhere(self, column):
        """Adds one whose partition's `column` differs from the only one's."""
        while sql(self.db, f"""
                select count(distinct p.{column}) from postrider.endpoint e
                join postrider.partition p on p.id = e.partition
                where e.tenant = %s""", self.tenant) == [(1,)]:
            other = self.endpoint("other")
        return other

    def publish(self, numbers, name="a", **fields):
        """Publishes a batch, and returns the events' ids."""
        results = self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": name, "payload": {"n": n}, **fields}
            for n in numbers])["results"]
        return [result["id"] for result in results]

    def get(self, path):
        return self.api.call("GET", path)

    def post(self, path):
        return self.api.request("POST", path, {}).status

    def states(self):
        return dict(sql(
            self.db, "select state, count(*) from postrider.delivery_status "
            f"where {self.own} group by 1"))

    def numbers(self):
        return [request.number for request in self.requests]

    def wait(self, condition):
        poll(condition)

    def wait_state(self, delivery, state):
        poll_equal(lambda: self.get(delivery)["state"], state)
