"""A node, and a receiver whose responses a test decides."""
import http.server
import json
import re
import threading
import time
from contextlib import ExitStack
from dataclasses import dataclass

from empty_queue_case import EmptyQueueCase
from harness import node, poll, sql


@dataclass
class Request:
    path: str
    number: int
    key: str
    attempt: int
    id: str
    sequence: str
    at: float
    status: int = 0


class OrderingCase(EmptyQueueCase):
    def respond(self, request):
        """Returns a status, or a status and headers."""
        return 204

    def setUp(self):
        self.requests = []
        self.origin = self.listen()
        super().setUp()
        self.earlier_metrics = self.metrics()

    def start_nodes(self, enter):
        self.running = enter(ExitStack())
        self.restart()

    def restart(self):
        """Only for a test with its own database."""
        self.running.close()
        self.api, self.admin = self.running.enter_context(
            node(self.db, *self.settings))
        self.earlier_metrics = {}

    def listen(self):
        case = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                length = int(self.headers["Content-Length"])
                body = json.loads(self.rfile.read(length))
                request = Request(
                    self.path, body["n"], body.get("key", ""),
                    int(self.headers["X-Postrider-Attempt"]),
                    self.headers["webhook-id"],
                    self.headers["X-Postrider-Stream-Sequence"],
                    time.monotonic())
                case.requests.append(request)
                response = case.respond(request)
                request.status, headers = (
                    response if isinstance(response, tuple) else (response, {}))
                self.send_response_only(request.status)
                for name, value in (headers | {"Content-Length": 0}).items():
                    self.send_header(name, value)
                self.end_headers()

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 128

            def handle_error(self, request, client_address):
                pass  # the node closes connections after a timeout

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

    def publish(self, events, connection=None):
        """Publishes (number, type, key) in one transaction."""
        columns = [list(column) for column in zip(*events)]
        call = "publish(%s, type, payload, ordering_key => key)"
        # A slow transaction delays strict streams in the other databases too.
        if len(columns[0]) > 200:
            call = """publish_many(array_agg(%s::text), array_agg(type),
                array_agg(payload), ordering_keys => array_agg(key))"""
        statement = f"""
            select postrider.{call}
            from unnest(%s::int[], %s::text[], %s::text[]) as e(n, type, key),
                 json_build_object('n', n, 'key', key) as payload"""
        if connection:
            connection.cursor().execute(statement, [self.tenant, *columns])
        else:
            sql(self.db, statement, self.tenant, *columns)

    def send(self, *numbers, name="a", key="k", connection=None):
        self.publish([(n, name, key) for n in numbers], connection)

    def numbers(self, key=None):
        return [request.number for request in self.requests
                if key in (None, request.key)]

    def blocked(self):
        # now() precedes the snapshot, so a row released between the two would
        # appear to be due in the future.
        return self.count(
            "blocked_at is not null and due_at > clock_timestamp()")

    def wait(self, condition):
        poll(condition, lambda: self.numbers()[-50:])

    def wait_blocked(self, count):
        self.wait(lambda: self.blocked() == count)

    def wait_empty(self):
        self.wait(lambda: self.count() == 0)

    def metrics(self):
        page = self.admin.request("GET", "/metrics").body.decode()
        return dict(re.findall(r"(?m)^(postrider_.*) (\S+)$", page))

    def metric(self, name):
        return float(self.metrics().get(name, 0))

    def increase(self, counter):
        """Since the test began."""
        earlier = float(self.earlier_metrics.get(counter, 0))
        return self.metric(counter) - earlier
