"""Deliveries over HTTP/2 to nginx, which sends GOAWAY at a request limit."""
import json
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
import uuid
from pathlib import Path

import harness
from ports import free_port

TOOLS = Path(__file__).resolve().parents[2] / "build/tools"
NGINX = shutil.which("nginx", path=f"{TOOLS}:/usr/sbin")
CONFIG = """
daemon off; master_process off; pid nginx.pid; events {}
http {
  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
  uwsgi_temp_path t; scgi_temp_path t;
  client_max_body_size 2m; client_body_buffer_size 2m;
  log_format seen escape=json '{"path":"$uri","protocol":"$server_protocol",'
    '"connection":$connection,"sequence":$http_x_postrider_sequence,'
    '"status":$status,"body":"$request_body"}';
  access_log access.log seen;
  ssl_certificate %(certificate)s; ssl_certificate_key %(key)s;
  ssl_protocols TLSv1.2 TLSv1.3;
  server { listen 127.0.0.1:%(default)d ssl http2; return 204; }
  server { listen 127.0.0.1:%(http1)d ssl; return 204; }
  server { listen 127.0.0.1:%(backend)d; access_log off; return 204; }
  server {
    listen 127.0.0.1:%(strict)d ssl http2;
    keepalive_requests 7; http2_max_concurrent_streams 4;
    http2_body_preread_size 1k;
    location / { proxy_pass http://127.0.0.1:%(backend)d; }
  }
}
"""


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Http2Nginx(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.ports = {name: free_port()
                     for name in ("default", "http1", "backend", "strict")}
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / "config").write_text(CONFIG % {
            "certificate": harness.TLS_CERT, "key": harness.TLS_KEY,
            **cls.ports})
        nginx = cls.enterClassContext(subprocess.Popen(
            [NGINX, "-p.", "-cconfig", "-estderr"], cwd=cls.folder))
        cls.addClassCleanup(nginx.kill)
        assert harness.poll(lambda: all(map(is_listening, cls.ports.values())))
        cls.db = cls.enterClassContext(harness.migrated_database())
        cls.api, cls.admin = cls.enterClassContext(harness.node(cls.db))
        cls.api.call("PUT", "/v1/tenants/acme")

    def create(self, server, **fields):
        name = uuid.uuid4().hex
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "types": [name], "retry": "1h",
            "url": f"https://127.0.0.1:{self.ports[server]}/{name}", **fields})

    def seen(self, endpoint):
        lines = (self.folder / "access.log").read_text().split("\n")[:-1]
        return [json.loads(line) for line in lines
                if endpoint["types"][0] in line]

    def publish(self, endpoint, count, payload="{}"):
        harness.sql(self.db, "select postrider.publish('acme', %s, %s::text) "
                    "from generate_series(1, %s)",
                    endpoint["types"][0], payload, count)

    def delivered_once(self, endpoint, count):
        """Returns nginx's log, once every delivery has had its one attempt."""
        def attempts():
            return harness.sql(
                self.db, "select a.outcome::text, a.number from "
                "postrider.any_attempt a join postrider.endpoint e "
                "on e.id = a.endpoint where e.url = %s", endpoint["url"])

        harness.poll(lambda: len(attempts()) >= count
                     and len(self.seen(endpoint)) >= count, attempts)
        self.assertEqual(attempts(), [("succeeded", 0)] * count)
        seen = self.seen(endpoint)
        self.assertEqual(len(seen), count)
        self.assertEqual(len({one["sequence"] for one in seen}), count)
        return seen

    def metric(self, name):
        page = self.admin.request("GET", "/metrics").body.decode()
        return float(re.search(rf"(?m)^{re.escape(name)} (\S+)$", page)[1])

    def test_goaway_costs_no_attempt_and_keeps_the_order(self):
        refused = "postrider_client_requests_unprocessed_total"
        before = self.metric(refused)
        ordered = self.create("default")
        unordered = self.create("default", ordering="none")
        self.publish(ordered, 1100)
        self.publish(unordered, 3000)
        in_order = self.delivered_once(ordered, 1100)
        seen = in_order + self.delivered_once(unordered, 3000)
        sequences = [one["sequence"] for one in in_order]
        self.assertEqual(sequences, sorted(sequences))
        self.assertEqual({one["protocol"] for one in seen}, {"HTTP/2.0"})
        self.assertIn(len({one["connection"] for one in seen}), range(5, 12))
        self.assertGreater(self.metric(refused), before)

    def test_low_limits_deliver_whole_bodies_in_order(self):
        # Only the first fits the stream window.
        for size, protocol in (1000, "HTTP/2.0"), (100_000, "HTTP/1.1"):
            self.check_whole_and_in_order(json.dumps("x" * size), protocol)

    def check_whole_and_in_order(self, payload, protocol):
        endpoints = [self.create("strict") for _ in range(6)]
        for endpoint in endpoints:
            self.publish(endpoint, 15, payload)
        for endpoint in endpoints:
            seen = self.delivered_once(endpoint, 15)
            sequences = [one["sequence"] for one in seen]
            self.assertEqual(sequences, sorted(sequences))
            self.assertEqual(
                {(one["protocol"], one["body"] == payload) for one in seen},
                {(protocol, True)})

    def test_the_switch_applies_to_the_next_delivery(self):
        endpoint = self.create("default", http2=False)
        path = f"/v1/endpoints/{endpoint['id']}"
        count = 0

        def next_protocol():
            nonlocal count
            count += 1
            self.publish(endpoint, 1)
            return self.delivered_once(endpoint, count)[-1]["protocol"]

        self.assertEqual(next_protocol(), "HTTP/1.1")
        for http2, protocol in (True, "HTTP/2.0"), (False, "HTTP/1.1"):
            self.api.call("PATCH", path, {"http2": http2})
            harness.poll(lambda: next_protocol() == protocol)

    def test_a_server_without_http2_gets_http1(self):
        counter = 'postrider_client_requests_total{protocol="http1"}'
        before = self.metric(counter)
        endpoint = self.create("http1", ordering="none")
        self.publish(endpoint, 100)
        seen = self.delivered_once(endpoint, 100)
        self.assertEqual({one["protocol"] for one in seen}, {"HTTP/1.1"})
        self.assertEqual(self.metric(counter) - before, 100)


if __name__ == "__main__":
    if not NGINX:
        print("skipped: nginx is missing; see deploy/packages.txt")
        sys.exit(77)
    unittest.main()
