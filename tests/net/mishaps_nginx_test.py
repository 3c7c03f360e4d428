"""A maintenance page, a size rule and expired credentials, served by nginx."""
import collections
import shutil
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness
from node_case import NodeCase
from ports import free_port

TOOLS = Path(__file__).resolve().parents[2] / "build/tools"
NGINX = shutil.which("nginx", path=f"{TOOLS}:/usr/sbin")
CONFIG = """
daemon off; master_process off; pid nginx.pid; events {}
http {
  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
  uwsgi_temp_path t; scgi_temp_path t;
  log_format seen '$request_uri $status';
  access_log access.log seen;
  server {
    listen 127.0.0.1:%d;
    root .;
    location /site/ {
      if (-f $document_root/maintenance.html) {
        rewrite ^ /maintenance.html break;
      }
      return 204;
    }
    location /firewall/ {
      if ($content_length ~ "^[0-9]{5}") { return 403; }
      return 204;
    }
    location /limit/ { client_max_body_size 8k; try_files /none @accept; }
    location @accept { return 204; }
    location /expired/ { return 401; }
  }
}
"""


class Mishaps(NodeCase):
    @classmethod
    def setUpClass(cls):
        cls.port = free_port()
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / "config").write_text(CONFIG % cls.port)
        nginx = cls.enterClassContext(subprocess.Popen(
            [NGINX, "-p.", "-cconfig", "-eerror.log"], cwd=cls.folder))
        cls.addClassCleanup(nginx.kill)

        def is_listening():
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", cls.port)) == 0

        harness.poll(is_listening)
        super().setUpClass()

    def create(self, location, **fields):
        path = f"/{location}/{self.tenant}"
        self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "types": ["*"],
            "url": f"http://127.0.0.1:{self.port}{path}", **fields})
        return path

    def publish(self, sizes):
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "a", "payload": "x" * size}
            for size in sizes])

    def statuses(self, path):
        lines = (self.folder / "access.log").read_text().split("\n")[:-1]
        return collections.Counter(int(line.split()[1]) for line in lines
                                   if line.startswith(path + " "))

    def dead_letters(self):
        return len(self.api.call(
            "GET", f"/v1/dead-letters?tenant={self.tenant}&limit=250")["data"])

    def test_a_maintenance_page_loses_nothing_under_resilient(self):
        page = self.folder / "maintenance.html"
        page.write_text("Back soon")
        path = self.create("site", profile="resilient", retry="1s attempts=50")
        self.publish([1] * 100)
        harness.poll(lambda: self.statuses(path)[405] >= 8)
        page.unlink()
        harness.poll_equal(lambda: self.statuses(path)[204], 100)
        self.assertEqual(self.dead_letters(), 0)

    def test_rejected_payloads_do_not_hold_up_an_accepted_one(self):
        paths = []
        for location, profile in (("firewall", None), ("firewall", "messages"),
                                  ("firewall", "resilient"),
                                  ("limit", "resilient")):
            self.tenant = self.new_tenant()
            paths.append(self.create(location, profile=profile, retry="1h"))
            self.publish([10_000] * 40 + [1])
        for path in paths:
            harness.poll(lambda: self.statuses(path)[204],
                         lambda: (path, self.statuses(path)))
            self.assertEqual(self.statuses(path).total(), 41)

    def test_a_legacy_profile_does_not_dead_letter_whole_rounds(self):
        path = self.create("expired", profile="messages", retry="1h")
        self.publish([1] * 40)
        harness.poll_equal(lambda: self.statuses(path)[401], 40)
        self.assertTrue(harness.poll(lambda: self.api.call(
            "GET", f"/v1/deliveries?tenant={self.tenant}&state=retrying"
        )["data"]))
        self.assertGreaterEqual(self.dead_letters(), 3)


if __name__ == "__main__":
    unittest.main()
