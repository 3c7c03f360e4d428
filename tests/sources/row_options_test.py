"""The keys that select and convert rows, as check-config sees them."""
import subprocess
import tempfile
import unittest

import harness
from runtime_case import table

STREAM = {"kind": "postgresql-replication"}
STATUS = {"columns": {"status": "state"}}


def check(keys):
    with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
        print(table("source", **{
            "name": "shop", "kind": "postgresql-outbox", "tenant": "acme",
            "url": "postgresql://127.0.0.1/app"} | keys), file=file, flush=True)
        return subprocess.run(
            [harness.BINARY, "check-config", file.name,
             "--set", f"storage.secret_key_file={harness.MASTER_KEY}"],
            env=harness.environment(harness.CLUSTER), stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, timeout=harness.TIMEOUT,
            check=False)


class RowOptions(unittest.TestCase):
    def test_errors_name_the_key_and_the_fix(self):
        for keys, expected in (
                ({"preset": "symfony-messenger"}, "where = { queue_name"),
                ({"preset": "spring-modulith"}, "where = { listener_id"),
                ({"preset": "watermill"}, "table: must be NAME"),
                ({"preset": "watermill", "table": "t"}, 'mode = "delete"'),
                ({"where": "a = 1"}, "where: must be a table"),
                ({"where": {"a": []}}, "1 to 100 values"),
                ({"where": {"a": 1.5}}, "where.a: is not a string"),
                ({"pending_status": "new"}, "columns.status: must name"),
                (STATUS | {"pending_status": 0},
                 "published_status: is missing"),
                (STATUS | {"pending_status": 0, "published_status": False},
                 "must differ"),
                ({"columns": {"type": ""}}, "unless type or type_from"),
                ({"type": "a b"}, "dot-separated"),
                ({"type_from": "$.type"}, "json:/POINTER"),
                ({"type": "header:type"}, "use type_from"),
                ({"type_from": "header:type"}, "needs columns.headers"),
                ({"content_type": "json"}, "must be a media type"),
                ({"timezone": "JST-9"}, "such as +09:00"),
                (STREAM | {"preset": "cap"}, "status: needs a polled"),
                (STREAM | {"preset": "masstransit"}, "due_at: needs a polled"),
                (STREAM | {"timezone": "+9"}, "timezone: needs a polled")):
            with self.subTest(keys):
                done = check(keys)
                self.assertEqual(done.returncode, 3)
                self.assertIn(expected, done.stdout)

    def test_accepts_other_spellings(self):
        for keys in ({"preset": " CAP ", "timezone": "gmt +5:30"},
                     {"preset": "symfony-messenger", "where": {}},
                     {"table": '"public"."a.b"', "type_from": "JSON: /a"},
                     STREAM | {"timezone": "utc"},
                     STREAM | {"preset": "symfony-messenger",
                               "where": {"queue_name": "webhooks"},
                               "columns": {"due_at": "", "claimed_at": ""}}):
            done = check(keys)
            self.assertEqual(done.returncode, 0, done.stdout)


if __name__ == "__main__":
    unittest.main()
