"""The client address behind nginx and HAProxy."""
import shutil
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness
from ports import free_port
from proxy_case import CLIENT, PROXY, ProxyCase

TOOLS = Path(__file__).resolve().parents[2] / "build/tools"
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


class ReverseProxies(ProxyCase):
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
        harness.poll(lambda: is_listening(port))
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
