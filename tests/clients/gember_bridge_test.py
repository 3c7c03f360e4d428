"""docs/examples/GemberBridge.php, fed from an outbox table."""
import base64
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import (API_KEY, BINARY, MASTER_KEY, environment,
                     migrated_database, poll, serving, sql)
from ports import free_ports

SECRET = "whsec_" + base64.b64encode(b"k" * 32).decode()
CREATED, RENAME = r"App\Domain\CourseCreated", r"App\Domain\Rename_Course"


class GemberBridge(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.handled = folder / "handled"
        self.address = f"127.0.0.1:{free_ports(1)[0]}"
        php = self.enterContext(subprocess.Popen(
            ["php", "-q", "-S", self.address,
             Path(__file__).with_name("gember_app.php")],
            stderr=subprocess.PIPE, text=True,
            env=os.environ | {"WEBHOOK_SECRET": SECRET,
                              "HANDLED": str(self.handled)}))
        self.addCleanup(php.kill)
        self.assertIn("started", php.stderr.readline())
        self.db = self.enterContext(migrated_database())
        sql(self.db, """
            create table outbox (
              id varchar(50) primary key, message_type text, message_name text,
              payload json, created_at timestamp default now(),
              retry_count int default 0, processed_at timestamp,
              dead_lettered_at timestamp)""")
        (folder / "node.toml").write_text(f"""
            api = {{ listen = "127.0.0.1:0", key_file = "{API_KEY}" }}
            admin.listen = "127.0.0.1:0"
            guard.allow = ["127.0.0.1/32"]
            storage.secret_key_file = "{MASTER_KEY}"
            [[source]]
            name = "app"
            kind = "postgresql-outbox"
            url = "{self.db}"
            table = "outbox"
            preset = "messages"
            tenant = "app"
            """)
        self.api, _ = self.enterContext(serving(
            [BINARY, "serve", "--config", folder / "node.toml"],
            environment(self.db)))
        self.api.call("PUT", "/v1/tenants/app", {})

    def response_to(self, kind, name, course):
        sql(self.db,
            "insert into outbox values (gen_random_uuid(), %s, %s, %s)",
            kind, name, json.dumps({"name": course}))
        self.sent += 1
        self.assertTrue(poll(lambda: len(self.attempts()) == self.sent))
        attempt = self.api.call(
            "GET", "/v1/attempts/" + self.attempts()[0]["id"])
        return attempt["status_code"], json.dumps(attempt)

    def attempts(self):
        return self.api.call("GET", "/v1/attempts")["data"]

    def test_each_kind_reaches_its_bus_and_nothing_else_does(self):
        self.sent = 0
        endpoint = self.api.call("POST", "/v1/endpoints", {
            "tenant": "app", "url": f"http://{self.address}/", "types": ["*"],
            "profile": "gember", "secret": SECRET, "retry": "1h"})["id"]
        self.assertEqual(self.response_to("event", CREATED, "Zürich")[0], 204)
        self.assertEqual(self.response_to("command", RENAME, "Bern")[0], 204)
        status, attempt = self.response_to("command", RENAME, "")
        self.assertEqual(status, 500)
        self.assertIn("a course needs a name", attempt)
        for name in "ArrayObject", r"App\Domain\Missing":
            self.assertEqual(self.response_to("event", name, "x")[0], 422)
        self.api.call("POST", f"/v1/endpoints/{endpoint}/secret/rotate",
                      {"grace_seconds": 0})
        self.assertEqual(self.response_to("event", CREATED, "x")[0], 401)
        self.assertEqual(
            list(map(json.loads, self.handled.read_text().splitlines())),
            [["event", CREATED, "Zürich"], ["command", RENAME, "Bern"]])


if __name__ == "__main__":
    unittest.main()
