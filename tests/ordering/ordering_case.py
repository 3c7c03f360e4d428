"""A node with one tenant, and a receiver whose responses a test decides."""
import http.server
import json
import re
import threading
import time
import unittest
from contextlib import ExitStack
from dataclasses import dataclass

from harness import migrated_database, node, poll, sql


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


class OrderingCase(unittest.TestCase):
    settings = ()

    def respond(self, request):
        """Returns a status, or a status and headers."""
        return 204

    def setUp(self):
        self.stack = ExitStack()
        self.addCleanup(self.stack.close)
        self.requests = []
        self.origin = self.listen()
        self.db = self.stack.enter_context(migrated_database())
        self.running = self.stack.enter_context(ExitStack())
        self.restart()
        self.api.call("PUT", "/v1/tenants/acme", {})

    def restart(self):
        self.running.close()
        self.api, self.admin = self.running.enter_context(
            node(self.db, *self.settings))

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

        server = self.stack.enter_context(Server(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.stack.callback(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def endpoint(self, name="a", **fields):
        """Creates an endpoint for the event type `name`; returns its path."""
        created = self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "url": f"{self.origin}/{name}", "types": [name],
            **fields})
        return f"/v1/endpoints/{created['id']}"

    def publish(self, events, connection=None):
        """Publishes (number, type, key) in one transaction."""
        columns = [list(column) for column in zip(*events)]
        call = "publish('acme', type, payload, ordering_key => key)"
        # A slow transaction delays strict streams in the other databases too.
        if len(columns[0]) > 200:
            call = """publish_many(array_agg(text 'acme'), array_agg(type),
                array_agg(payload), ordering_keys => array_agg(key))"""
        statement = f"""
            select postrider.{call}
            from unnest(%s::int[], %s::text[], %s::text[]) as e(n, type, key),
                 json_build_object('n', n, 'key', key) as payload"""
        if connection:
            connection.cursor().execute(statement, columns)
        else:
            sql(self.db, statement, *columns)

    def send(self, *numbers, name="a", key="k", connection=None):
        self.publish([(n, name, key) for n in numbers], connection)

    def numbers(self, key=None):
        return [request.number for request in self.requests
                if key in (None, request.key)]

    def count(self, condition="true"):
        return sql(self.db, "select count(*) from postrider.delivery "
                            f"where {condition}")[0][0]

    def blocked(self):
        # now() precedes the snapshot, so a row released between the two would
        # appear to be due in the future.
        return self.count(
            "blocked_at is not null and due_at > clock_timestamp()")

    def wait(self, condition):
        self.assertTrue(poll(condition), self.numbers()[-50:])

    def wait_blocked(self, count):
        self.wait(lambda: self.blocked() == count)

    def wait_empty(self):
        self.wait(lambda: self.count() == 0)

    def metric(self, name):
        page = self.admin.request("GET", "/metrics").body.decode()
        found = re.search(rf"^{re.escape(name)} (\S+)$", page, re.MULTILINE)
        return float(found[1]) if found else 0
