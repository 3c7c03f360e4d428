"""A loopback proxy that handles each request with the next action of a list."""
import http.client
import http.server
import json
import threading
import time
from contextlib import closing, contextmanager, suppress

from harness import TIMEOUT


def respond(status, body=b"", **headers):
    def action(request):
        request.send_response_only(status)
        for name, value in ({"Content_Length": len(body)} | headers).items():
            request.send_header(name.replace("_", "-"), value)
        request.end_headers()
        request.wfile.write(body)
    return action


def lose_response(node):
    def action(request):
        with closing(http.client.HTTPConnection(
                "127.0.0.1", node.port, timeout=TIMEOUT)) as connection:
            connection.request("POST", request.path, request.body, {
                name: value for name, value in request.headers.items()
                if name.lower() not in ("host", "accept-encoding", "expect")})
            response = connection.getresponse()
            return response.status, response.read()
    return action


def forward(node, only_bytes=None):
    def action(request):
        status, body = lose_response(node)(request)
        respond(status, body[:only_bytes], Content_Length=len(body),
                Content_Type="application/json")(request)
    return action


def hang(request):
    request.server.ended.wait(2 * TIMEOUT)


def trickle(request):
    respond(201, Content_Length=10**6)(request)
    for _ in range(40 * TIMEOUT):
        if request.server.ended.wait(0.05):
            break
        request.wfile.write(b" ")


@contextmanager
def proxy(*actions):
    """Yields its URL and the requests so far. The last action repeats."""
    requests = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.time = time.time()
            self.body = self.rfile.read(
                int(self.headers.get("Content-Length", 0)))
            self.json = json.loads(self.body or "null")
            requests.append(self)
            with suppress(ConnectionError):
                actions[min(len(requests), len(actions)) - 1](self)

        do_GET = do_POST

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.ended = threading.Event()
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}", requests
        finally:
            server.ended.set()
            server.shutdown()
