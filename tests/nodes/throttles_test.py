"""Any node shows the tenants that the others are slowing."""
import json
import re
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import (API_KEY, BINARY, MASTER_KEY, Client, environment,
                     migrated_database, node, poll, poll_equal, postrider, sql)


class Throttles(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())
        self.api, self.admin = self.enterContext(node(
            self.db, "node.role=api", "node.name=front", "api.queue_limit=10"))
        self.api.call("PUT", "/v1/tenants/acme", {})

    def start_worker(self):
        """Returns a client for its admin listener."""
        output = self.enterContext(tempfile.NamedTemporaryFile())
        worker = self.enterContext(subprocess.Popen(
            [BINARY, "serve", "--role=worker", "--set=node.name=back",
             "--set=admin.listen=127.0.0.1:0", "--set=guard.allow=127.0.0.1/32",
             "--set=delivery.window_bytes=8MiB",
             f"--set=storage.secret_key_file={MASTER_KEY}"],
            env=environment(self.db), stdout=output, stderr=output))
        self.addCleanup(worker.kill)
        log = Path(output.name)
        port = poll(lambda: re.search(r"admin on port (\d+)", log.read_text()))
        return Client(int(port[1]), log, worker)

    def publish(self, count):
        return self.api.request("POST", "/v1/events/batch", [
            {"tenant": "acme", "type": "a.b", "payload": "y" * 4000}] * count)

    def cli(self, *options):
        return postrider("tenants", "throttled", *options,
                         "--url", f"http://127.0.0.1:{self.api.port}",
                         "--token-file", str(API_KEY))

    def expect_throttled(self, resource, name, admin):
        [entry] = poll(lambda: [
            row for row in self.api.call("GET", "/v1/throttles")["data"]
            if row["resource"] == resource])
        self.assertEqual((entry["tenant"], entry["node"]), ("acme", name))
        self.assertIn(entry, json.loads(self.cli("--json"))["data"])
        shown = self.cli()
        self.assertRegex(shown, f"acme +{resource} +{name} +{entry['since']}")
        self.assertIn(f"{entry['cause']}\n  {entry['remedy']}", shown)
        self.assertRegex(
            admin.request("GET", "/metrics").body.decode(),
            f'postrider_tenant_throttled_total{{resource="{resource}"}} [1-9]')
        line = f"tenant acme is over its share of {resource}"
        poll_equal(lambda: admin.log.read_text().count(line), 1)

    def test_a_tenant_that_keeps_changing_is_refused(self):
        def key_of(tenant):
            self.api.call("PUT", f"/v1/tenants/{tenant}", {})
            return self.api.call("POST", "/v1/api-keys", {
                "name": tenant, "tenant": tenant, "scopes": ["manage"]})["key"]

        def change(key):  # 4 MiB, with the quotes
            return self.api.request(
                "POST", "/v1/endpoints", "x" * ((4 << 20) - 2), key=key)

        acme, other = key_of("acme"), key_of("other")
        self.assertEqual({change(acme).status for _ in range(64)}, {422})
        refused = change(acme)
        self.assertEqual((refused.status, refused.json()["code"]),
                         (429, "rate_limited"))
        self.assertGreater(int(refused.headers["Retry-After"]), 0)
        self.assertEqual((change(other).status, change("").status), (422, 422))
        self.expect_throttled("api_changes", "front", self.admin)

    def test_an_api_node_reports_a_full_ingest_queue(self):
        self.assertEqual(self.api.call("GET", "/v1/throttles")["data"], [])
        self.assertEqual(sql(self.db, "select from postrider.throttle"), [])
        self.assertEqual(self.publish(11).status, 503)
        self.expect_throttled("ingest_queue", "front", self.admin)

    def test_a_worker_reports_requests_that_wait_for_memory(self):
        worker = self.start_worker()
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        for _ in range(3):
            self.api.call("POST", "/v1/endpoints", {
                "tenant": "acme", "types": ["*"], "ordering": "none",
                "url": f"http://127.0.0.1:{silent.getsockname()[1]}/",
                "template": {"content_type": "text/plain",
                             "body": "${payload}" * 256}})
        self.assertEqual(self.publish(6).status, 200)
        self.expect_throttled("delivery_memory", "back", worker)


if __name__ == "__main__":
    unittest.main()
