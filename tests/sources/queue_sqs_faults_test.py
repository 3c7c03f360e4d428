"""Sources of kind sqs, against a scripted server."""
import http.server
import json
import threading
import unittest

from harness import poll
from queue_case import GUARD
from runtime_case import SourceCase, table
from sqs_server import AUTH


class Handler(http.server.BaseHTTPRequestHandler):
    """An empty queue. While `broken`, a consumer's second poll fails."""

    def do_POST(self):
        request = json.loads(
            self.rfile.read(int(self.headers["Content-Length"])))
        fails = self.server.broken and request.get("WaitTimeSeconds", 0) > 1
        self.server.failures += fails
        self.send_response_only(500 if fails else 200)
        self.send_header("Content-Length", "2")
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(b"{}")


class SqsFaults(SourceCase):
    def test_an_error_after_each_connection_keeps_the_source_down(self):
        server = self.enterContext(
            http.server.HTTPServer(("127.0.0.1", 0), Handler))
        server.broken, server.failures = True, 0
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        node = self.start(GUARD + table(
            "source", name="shop", kind="sqs", tenant="acme", type="a.b",
            url=f"http://127.0.0.1:{server.server_port}/1/queue",
            region="eu-west-1", auth=AUTH))
        self.assertTrue(poll(lambda: server.failures >= 5))
        # The first reconnection cannot know that the error will recur.
        self.assertEqual(node.log.read_text().count("shop: resumed"), 1)
        self.assertEqual(node.metric("up"), 0)
        server.broken = False
        self.eventually(lambda: node.metric("up"), 1)


if __name__ == "__main__":
    unittest.main()
