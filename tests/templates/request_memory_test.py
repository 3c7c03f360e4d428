"""Requests that are much larger than their payloads, or slow to encode."""
import base64
import hmac
import http.server
import json
import re
import threading
import unittest

from harness import TIMEOUT, migrated_database, node, poll

KEY = b"k" * 32
PAYLOAD = "y" * 4000
REPEATED = {"content_type": "text/plain", "body": "${payload}" * 256}


class Handler(http.server.BaseHTTPRequestHandler):
    """Responds on the path /hang only once the test allows it."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.requests.append((self.path, self.headers, body))
        if self.path == "/hang":
            self.server.released.wait(TIMEOUT)
        self.send_response_only(204)
        self.end_headers()


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64


class RequestMemoryTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        db = cls.enterClassContext(migrated_database())
        cls.api, cls.admin = cls.enterClassContext(
            node(db, "delivery.window_bytes=8MiB"))

    def setUp(self):
        self.server = self.enterContext(Server(("127.0.0.1", 0), Handler))
        self.server.requests, self.server.released = [], threading.Event()
        threading.Thread(target=self.server.serve_forever,
                         args=(0.01,)).start()
        self.addCleanup(self.server.shutdown)
        self.addCleanup(self.server.released.set)

    def endpoint(self, tenant, path, **fields):
        self.api.call("PUT", f"/v1/tenants/{tenant}", {})
        self.api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "types": ["*"], "timeout_seconds": 60,
            "url": f"http://127.0.0.1:{self.server.server_port}{path}",
            "secret": "whsec_" + base64.b64encode(KEY).decode(), **fields})

    def publish(self, tenant, payloads):
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": tenant, "type": "a.b", "payload": payload}
            for payload in payloads])

    def bodies(self, path):
        """Of the requests so far, whose signatures must be valid."""
        out = []
        for sent_to, headers, body in list(self.server.requests):
            head = "{webhook-id}.{webhook-timestamp}.".format_map(headers)
            mac = hmac.digest(KEY, head.encode() + body, "sha256")
            self.assertEqual(headers["webhook-signature"],
                             "v1," + base64.b64encode(mac).decode())
            if sent_to == path:
                out.append(body)
        return out

    def await_bodies(self, path, count):
        poll(lambda: sum(sent[0] == path
                         for sent in self.server.requests) >= count)
        return self.bodies(path)

    def test_a_hanging_receiver_holds_only_its_tenants_share(self):
        for _ in range(3):
            self.endpoint("noisy", "/hang", template=REPEATED, ordering="none")
        self.endpoint("noisy", "/plain")
        self.endpoint("quiet", "/quiet", template=REPEATED)
        self.publish("noisy", [PAYLOAD] * 6)
        self.await_bodies("/hang", 4)
        self.publish("quiet", [PAYLOAD])
        self.assertEqual(self.await_bodies("/quiet", 1),
                         [PAYLOAD.encode() * 256])
        self.await_bodies("/plain", 6)
        self.assertLessEqual(sum(map(len, self.bodies("/hang"))), 6 << 20)
        self.server.released.set()
        self.assertEqual(self.await_bodies("/hang", 18),
                         [PAYLOAD.encode() * 256] * 18)

    def test_slow_and_quick_requests_keep_their_order(self):
        self.endpoint("ordered", "/", template=REPEATED)
        payloads = [PAYLOAD, "a", PAYLOAD + "b", "c"]
        self.publish("ordered", payloads)
        self.assertEqual(self.await_bodies("/", 4),
                         [text.encode() * 256 for text in payloads])

    def test_a_slow_batch_is_whole_and_signed(self):
        self.endpoint("batched", "/", ordering="none",
                      batch={"max_events": 40, "max_wait_ms": 20_000})
        payloads = [f"{i}{PAYLOAD}" for i in range(40)]
        self.publish("batched", payloads)
        items = json.loads(self.await_bodies("/", 1)[0])
        self.assertEqual([item["data"] for item in items], payloads)

    def test_the_cache_of_recent_events_counts_their_headers(self):
        def cached():
            metrics = self.admin.request("GET", "/metrics").body
            return float(re.search(rb"^postrider_recent_events_bytes (.+)",
                                   metrics, re.MULTILINE)[1])
        self.endpoint("headers", "/")
        poll(lambda: self.api.call("POST", "/v1/events", {
            "tenant": "headers", "type": "a.b", "payload": 1,
            "headers": {f"x-{i}": PAYLOAD for i in range(50)}
        }) and cached() > 1 << 20)

    def test_runs_of_constants_are_rendered_as_written(self):
        body = {"a": 1, 'b"': [2, {}], "c": "${payload}", "d": None, "e": "$",
                "f": [0, "x", "${producer|optional}", [1], 2], "g": 3, "h": 4}
        self.endpoint("constants", "/", template={"body": body})
        self.publish("constants", [7])
        self.assertEqual(json.loads(self.await_bodies("/", 1)[0]),
                         body | {"c": 7, "f": [0, "x", [1], 2]})


if __name__ == "__main__":
    unittest.main()
