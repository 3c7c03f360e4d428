"""Which client address the node uses behind reverse proxies."""
import http.client
import shutil
import socket
import subprocess
import tempfile
import unittest
import uuid
from pathlib import Path

import harness
from ports import free_port

KEY = harness.API_KEY.read_text().strip()
TOOLS = Path(__file__).resolve().parents[2] / "build/tools"
PROXY = "127.0.0.1"
CLIENT = "127.0.0.9"
NGINX = """
daemon off; master_process off; pid nginx.pid; events {}
http {
  access_log off;
  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
  uwsgi_temp_path t; scgi_temp_path t; client_max_body_size 0;
  server {
    listen 127.0.0.1:%(port)d;
    location / {
      proxy_pass http://127.0.0.1:%(node)d;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
    }
  }
}
"""
HAPROXY = """
global
  maxconn 20
listen api
  mode http
  timeout connect 60s
  timeout client 60s
  timeout server 60s
  option forwardfor
  bind 127.0.0.1:%(port)d
  server node 127.0.0.1:%(node)d
"""


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((PROXY, port)) == 0


class TrustedProxies(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        db = cls.enterClassContext(harness.migrated_database())
        cls.api, _ = cls.enterClassContext(harness.node(
            db, "node.role=api", "api.max_connections_per_client=8",
            f"api.trusted_proxies={PROXY},10.0.0.0/8,fd00::/8,"
            "::ffff:172.16.0.1"))

    def connect(self, source=PROXY, port=0):
        connection = http.client.HTTPConnection(
            "127.0.0.1", port or self.api.port, harness.TIMEOUT, (source, 0))
        self.addCleanup(connection.close)
        return connection

    def create_tenant(self, connection, forwarded, key=KEY, body=b"{}"):
        connection.putrequest("PUT", f"/v1/tenants/{uuid.uuid4().hex}")
        connection.putheader("Authorization", f"Bearer {key}")
        connection.putheader("Content-Length", len(body))
        for value in forwarded:
            connection.putheader("x-Forwarded-for", value)
        connection.endheaders(body)
        response = connection.getresponse()
        response.read()
        return response.status

    def audited(self, connection, forwarded):
        self.assertEqual(self.create_tenant(connection, forwarded), 201)
        log = self.api.call("GET", "/v1/audit-log?limit=1")
        return log["data"][0]["address"]

    def test_header_forms(self):
        for forwarded, address in [
                ([], PROXY), ([""], PROXY), (["unknown"], PROXY),
                (["192.0.2.1"], "192.0.2.1"),
                (["192.0.2.1:51234"], "192.0.2.1"),
                (["::ffff:192.0.2.1"], "192.0.2.1"),
                (["192.0.2.66, 192.0.2.1,10.1.1.1 ,\tfd00::1,"], "192.0.2.1"),
                (["192.0.2.66", "192.0.2.1", "172.16.0.1"], "192.0.2.1"),
                (['"<junk>, 192.0.2.1'], "192.0.2.1"),
                (["192.0.2.66, unix:, 10.1.1.1"], "10.1.1.1"),
                (["192.0.2.66, 192.0.2.1:http"], PROXY),
                (["10.2.2.2, 10.1.1.1"], "10.2.2.2"),
                (["2001:DB8:0::1"], "2001:db8::1"),
                (["[2001:db8::1]"], "2001:db8::1"),
                (['"[2001:db8::1]:443"'], "2001:db8::1"),
                (["2001:db8::1:51234"], "2001:db8::1"),
                (["fe80::1%eth0"], "fe80::1")]:
            with self.subTest(forwarded):
                self.assertEqual(self.audited(self.connect(), forwarded),
                                 address)

    def test_an_untrusted_peer_cannot_choose_its_address(self):
        self.assertEqual(self.audited(self.connect(CLIENT), ["192.0.2.1"]),
                         CLIENT)

    def test_bad_keys_are_throttled_per_client_network(self):
        connection = self.connect()
        self.assertIn(429, (
            self.create_tenant(connection, [f"2001:db8:1::{n:x}"], "wrong")
            for n in range(1000)))
        self.assertEqual(
            self.create_tenant(connection, ["2001:db8:2::1"], "wrong"), 401)

    def test_a_proxy_is_exempt_from_the_connection_limit(self):
        for _ in range(9):
            self.assertEqual(self.create_tenant(self.connect(), []), 201)
        for _ in range(8):
            self.create_tenant(self.connect("127.0.0.8"), [])
        extra = self.connect("127.0.0.8")
        extra.connect()
        self.assertIn(b" 503 ", extra.sock.recv(100))

    def check_behind(self, name, config, *arguments):
        program = shutil.which(name, path=f"{TOOLS}:/usr/sbin")
        self.assertTrue(program, f"{name} is missing: see deploy/packages.txt")
        folder = self.enterContext(tempfile.TemporaryDirectory())
        port = free_port(PROXY)
        Path(folder, "config").write_text(
            config % {"port": port, "node": self.api.port})
        proxy = self.enterContext(
            subprocess.Popen([program, *arguments], cwd=folder))
        self.addCleanup(proxy.kill)
        self.assertTrue(harness.poll(lambda: is_listening(port)))
        connection = self.connect(CLIENT, port)
        for forged in [], ["192.0.2.66"], ["junk", "192.0.2.66, 10.1.1.1"]:
            self.assertEqual(self.audited(connection, forged), CLIENT)
        self.assertEqual(
            self.create_tenant(connection, [], "wrong", bytes(4 << 20)), 401)

    def test_nginx(self):
        self.check_behind("nginx", NGINX, "-p.", "-cconfig", "-estderr")

    def test_haproxy(self):
        self.check_behind("haproxy", HAPROXY, "-db", "-f", "config")


if __name__ == "__main__":
    unittest.main()
